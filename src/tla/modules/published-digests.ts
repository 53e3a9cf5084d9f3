/* Written by scripts/published-digests.mjs. */

/** `digestOf` each published version of an operator that TLC overrides, and of the definitions that it uses. */
export const DIGESTS: readonly string[] = `
  00o18u2 00qh72c 013oe5j 015m16w 017058r 01e8iqc 02f7w24 02hdvcd 02hjb8i 02n2dqt 02v8jm0 03c1bb3 040pcfb 041orfr
  046spk7 04r5il8 06i2ekz 07vjpy9 07zocww 080kf6u 08jk38j 09gp5dq 09k7egg 09tv9de 0a2hi30 0aryhbw 0c501hn 0ck4mx7
  0cla0v1 0cqp0bg 0d4coo4 0dsdybm 0ezuo7s 0g1odqm 0g85ow7 0gamiqm 0gm4x7j 0isdqdr 0j33ddt 0jiwrkg 0jtifg2 0kccchd
  0kfosyv 0kkqzaq 0l24ge8 0mnal4a 0n8auld 0ngh6um 0ni0hkp 0nrawe6 0nuk5cz 0o6q17y 0o9banl 0p81at3 0p8q2c7 0paybw9
  0q9droe 0r7br2a 0ramo7t 0s7wt93 0t8vcsv 0tclj7j 0tqpt9x 0tzyj16 0uyjudh 0v1ocpv 0v1p8ov 0v60kp4 0v8luah 0vr67vz
  0w4g5yu 0xmblah 0y4z2jk 0z4176p 0zb3z8g 0zrvdtw 101d30s 102m2f0 108r7sw 10e602h 10mkt9e 10nb8am 10t0kge 10xegil
  115ohzx 11o0cgs 11sl1bu 127wsdo 13d0vu9 13g74dg 13ypk85 1404ua5 144nuuc 15poip5 15pro1m 15pz2p9 15ulrm9 166c27q
  16mtkrl 16zikf1 17gr9p9 17mcu6s 1a9fdge 1aibit6 1bbz5ej 1cci2lv 1cui5x1 1d16som 1dkausj 1dqi7ld 1e1uput 1e7bbes
  1eid2kw 1eplkyn 1g6hy2q 1gj1ij6 1glreqv 1h80r3r 1i9pmhp 1imtcmd 1inipln 1io5lpk 1j7x8xm 1jdmfwm 1kb1gez 1kp2r37
  1l8nhzp 1ljzqu6 1m2vi67 1mb20ne 1me8oom 1mlxp1i 1n363fq 1ndvu5o 1nzekqg 1o1c9px 1oyrjkt 1qdeuu9 1qf15s0 1qfuwon
  1qjtie4 1qsiyn3 1r5sg7n 1s6beyz 1sk6p41 1spwdbi 1taes3r 1tn50kj 1to5oon 1tqfott 1uhrz1d 1unhnm5 1vqu8ue 1vt3oj1
  1x4xdf6 1xrio2v 1xwxb6v 1yjq6vu
`.split(/\s+/);
