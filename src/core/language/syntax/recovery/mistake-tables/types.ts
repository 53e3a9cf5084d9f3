/* Types in the syntax of other languages, and variants. */

export const OPTIONAL_TYPES: readonly string[] = [
  "$c=:/of/-> «$t=x/int/bool |/or none/null/nil/undefined» $z==/,/}/) # $c «$t?» $z # var x: T | null = none # " +
    "E0147",
  "$c=:/of/->/= «$a=1/x .. $b=1/x |/or none/null/nil/undefined» # $c «$a..$b?» # var x: 0..3 or none = none # " +
    "E0147",
  "$c=:/of/->/= «optional/option/maybe/? $t=x/int/bool» # $c «$t?» # var x: optional T = none # E0147",
];

export const VARIANTS: readonly string[] = [
  "^^ type $t = «record/struct {» # type $t = «{» # type R = record { a: T }",
  "^^ type $t… $v «( $a→ , $b… )» # type $t $v(field: $a) # type M = Vote(S, bool) | Ack # " +
    "E0149 each field of the variant `$v` needs a name # put a name before each type: `$v(a: $a, b: …)`",
  "^^ type $t = «enum { $v=x , $w… }» # type $t = «$v | $w|» # type C = enum { red, green } # " +
    "E0147 variants are separated by `|` # write `type $t = $v | $w|` ⇒ retype",
  "^^ type $t = «{ $v=x , $w… }» # type $t = «$v | $w|» # type C = {red, green} # " +
    "E0147 variants are separated by `|` # write `type $t = $v | $w|` ⇒ retype",
  "^^ type $t = «$v , $w…» # type $t = «$v | $w|» # type C = red, green # " +
    "E0147 variants are separated by `|` # write `type $t = $v | $w|` ⇒ retype",
  "$t :: $v # $v # c := C::red # E0149 write a variant without its type: `$v`",
  "$v «{ $f : $a… }» # $v($f: $a) ‖ $v($a) # type M = Req {n: int} # E0149 write the fields of `$v` in parentheses",
  "^^ type $t… $v «( $a… )» # type $t $v(field: $a) # type M = Req(S) | Ack # " +
    "E0149 each field of the variant `$v` needs a name # write `$v(field: $a)`",
];

export const TYPES: readonly string[] = [
  // A type where a set is needed
  "in «$a=1/x ..» ! # in $a..1 # invariant I: forall x in 0..: true # " +
    "E0114 the upper bound is missing after `$0` # a range without one is infinite, so it is only a type",
  "in «$v ?» # in $v # invariant I: forall x in T?: true # " +
    "E0152 to use `$0` as the set of its values, give it a name # " +
    "declare `type Choice = $0` and write `Choice` here",
  "in «( $v… ) ?» # in ($v) # invariant I: forall x in (T)?: true # " +
    "E0152 to use `$0` as the set of its values, give it a name # " +
    "declare `type Choice = $0` and write `Choice` here",
  "in «set/seq of $t…» # in (1) # when n in set of T # " +
    "E0152 to use `$0` as the set of its values, give it a name # " +
    "declare `type Choice = $0` and write `Choice` here",
  "in «set/seq of $t…» $z=:/{/)/}/]/, # in (1) $z # invariant I: forall x in set of T: true # " +
    "E0152 to use `$0` as the set of its values, give it a name # " +
    "declare `type Choice = $0` and write `Choice` here",

  "$w=type/channel/var $t… «to» # $w $t «..» # var x: 1 to 3 = 1",
  "$t=x/int/bool [] # seq of $t # var x: int[] = [] # E0147",
  "$w=type/channel/var $d… «$t=x/int/bool [ $k… ]» # $w $d «$k -> $t» # var x: int[S] = [k in S: 1] # E0147",
  "list/array/sequence/queue/stack of $t=x/int/bool # seq of $t # var x: list of T = [] # E0147",
  "list/array/sequence/queue/stack of # seq of # var x: list of 0..3 = [] # E0147 write `seq of`, not `$0`",
  "$c=:/of/->/= «[] $t=~x/int/bool» # $c «seq of $t» # var x: []T = [] # E0147",
  "$c=:/of/->/= «[ $k‥ ] $t=~x/int/bool» # $c «$k -> $t» # var x: [S]int = any # E0147",
  "map [ $k‥ ] $t=x/int/bool # $k -> $t # var x: map[S]bool = any # E0147",
  "map/dict/array of/from $k to/-> # $k -> # var x: map of S to T = any # E0147 write `$ours`, not `$0`",
  "map/dict $k to/-> # $k -> # var x: map S to T = any # E0147 write `$ours`, not `$0`",
  "array [ $k‥ ] of # $k -> # var x: array[S] of T = any # E0147 write `$ours`, not `$0`",
  "$c=:/of/-> «{ true , false }» # $c «bool» # var x: {true, false} = true # E0147",
  "$c=:/of/->/= «[ $k… -> $v… ]» # $c «$k -> $v» # var x: [S -> T] = [k in S: 1] # E0147",
  "$c=:/of/->/= «[/{ $a… .. $b… ]/}» # $c «$a..$b» # var x: {0..3} = 1 # E0147",
  "$c=:/of/-> «{ 1 , … }» # $c int # var n: {1, 2} = 1 # E0147 a set of numbers is not a type # write a range: `a..b`",
  "$c=:/of/-> «{ $v , $w… }» # $c bool # var c: {red, green} = red # " +
    "E0147 variants need a declaration of their own # write `type T = $v | $w|`, and use `T` here",
  "$c=:/of/-> «( $v | $w… )» # $c bool # var c: (red | green) = red # " +
    "E0147 variants need a declaration of their own # write `type T = $v | $w`, and use `T` here",
  "$c=:/of/->/= «{ $t… }» # $c «set of $t» # var x: {T} = {} # E0147",
  "$c=:/of/->/= «[ $t… ]» # $c «seq of $t» # var x: [T] = [] # E0147",
  "$c=:/of/->/= «set/subset (/[/< $t… )/]/>» # $c «set of $t» # var x: Set<T> = {} # E0147",
  "$c=:/of/->/= «seq/list/array/sequence (/[/< $t… )/]/>» # $c «seq of $t» # var x: Seq(T) = [] # E0147",
  "$c=:/of/->/= «map/dict (/[/< $k… , $v… )/]/>» # $c «$k -> $v» # var x: Map<S, T> = [k in S: 1] # E0147",
  "$c=:/of/->/= «option/optional (/[/< $t… )/]/>» # $c «$t?» # var x: Option<T> = none # E0147",
  "$c=:/of/->/= «range ( $a… , $b… )» # $c «$a..$b» # var x: range(1, 3) = 1 # " +
    "E0147 a range is `a..b`, and includes both ends",
  "«symmetric» { … } # symmetric 3 # type N = symmetric {a, b} # " +
    "E0114 `symmetric` needs the number of its values # write `symmetric 3`",
  "«symmetric» $w=var/type/const/action/process/def/init/invariant # symmetric 3 $w # " +
    "type N = symmetric\nvar x: T = 1 # E0114 `symmetric` needs the number of its values # write `symmetric 3`",
];
