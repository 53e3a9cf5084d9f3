# shellcheck shell=bash
# Finds or installs the programs that tests start.

# has PROGRAM…: true if one of them is on the PATH.
has() {
  local program
  for program; do command -v "$program" >/dev/null && return; done
  return 1
}

from_debian() {
  has apt-get || return
  { apt-get update -q && apt-get install -yq --no-install-recommends "$1"; } >"$scratch/apt.log" 2>&1 ||
    { cat "$scratch/apt.log" && return 1; }
}

from_conda_forge() {
  has micromamba && micromamba create -y -q -p "$scratch/conda" --override-channels -c conda-forge "$1" &&
    export PATH="$PATH:$scratch/conda/bin"
}

# need SOURCE PACKAGE PROGRAM…: installs the package unless one of the programs is there, or adds a line to `missing`.
need() {
  has "${@:3}" && return
  "from_${1/-/_}" "$2" && has "${@:3}" && return
  local names="${*:3}"
  missing+=("${names// / or }, of the $1 package $2")
}

need_browser() {
  if [ -n "${CHROMIUM:-}" ]; then
    [ -x "$CHROMIUM" ] || missing+=("$CHROMIUM, which CHROMIUM names")
    return
  fi
  need debian chromium chromium chromium-headless-shell chromium-browser google-chrome
  # The same engine without the browser around it takes a seventh less time.
  if has chromium-headless-shell || { [ "$(id -u)" = 0 ] && from_debian chromium-headless-shell; }; then
    CHROMIUM=$(command -v chromium-headless-shell) && export CHROMIUM
  fi
}

# install_programs SCOPE FOLDER: names all that it cannot get. The folder takes logs and the programs of conda-forge.
install_programs() {
  local scratch=$2 missing=()
  { has node && has npm; } || missing+=('node with npm')
  need debian git git
  need debian redis-server redis-server valkey-server
  need debian procps pgrep
  need debian python3 python3
  need_browser
  if [ "$1" = full ]; then
    [ -x "${FIREFOX:-}" ] || need debian firefox-esr firefox-esr firefox
    need debian z3 z3
    need conda-forge seaweedfs=4.18 weed
    need debian openssl openssl
    need debian bsdutils script
  fi
  [ ${#missing[@]} != 0 ] || return 0
  printf 'missing: %s\n' "${missing[@]}"
  echo 'Put these on the PATH. To install them itself, this script needs apt-get as root, or micromamba for conda-forge.'
  return 1
}
