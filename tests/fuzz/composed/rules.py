"""The typing rules of expressions, read backwards: each says how to write a value of a shape.

A line is `WEIGHT SHAPE = TEMPLATE`. In a template:

    `set T`          any expression of this shape (shapes.py)
    `bool, x: T`     one that may use the bound name $x, which has the shape T
    `!option V`      one whose type the checker infers in full, unlike that of `none` or of `3`
    `@K`             the name of this type
    $1, $2           the text of the first or second hole again
    $x, $y, $z       fresh names
"""

from __future__ import annotations

import re
from typing import NamedTuple

from fuzz.composed.shapes import Shape, parse_shape

HOLE = re.compile("`([!@]?)([^`]*)`")


class Hole(NamedTuple):
    mark: str
    shape: Shape
    bound: dict[str, Shape]


class Rule(NamedTuple):
    weight: float
    shape: Shape
    template: str
    holes: list[Hole]


def parse_rules(text: str) -> list[Rule]:
    rules = []
    for line in filter(None, map(str.strip, text.splitlines())):
        head, template = line.split(" = ", 1)
        weight, shape = head.split(maxsplit=1)
        holes = [_parse_hole(*hole) for hole in HOLE.findall(template)]
        rules.append(Rule(float(weight), parse_shape(shape), template, holes))
    return rules


def _parse_hole(mark: str, text: str) -> Hole:
    shape, *bound = text.split(", ")
    return Hole(mark, parse_shape(shape), {x[0]: parse_shape(x[3:]) for x in bound})


# These end the recursion, since their holes have smaller shapes.
CONSTRUCTORS = parse_rules("""
    1 bool = true
    1 bool = false
    1 int = 0
    1 int = 1
    1 int = 2
    .5 int = 3
    .5 int = -1
    .3 int = top
    .2 int = len(`@S`)
    .2 bool = fast
    1 Slot = 0
    1 Slot = 1
    1 Node = root
    1 Colour = red
    1 Colour = green
    3 set T = {`T`}
    3 set T = {`T`, `T`}
    2 set S = `@S`
    3 seq T = [`T`]
    3 seq T = [`T`, `T`]
    9 pair T U = (`T`, `U`)
    6 record T = `@record T`(`T`, `bool`)
    3 record T = `@record T`(flag = `bool`, item = `T`)
    9 map S T = {$x: `T, x: S` for $x in `@S`}
    2 map Slot T = {$x: `T, x: Slot` for $x in range(2)}
    2 map Slot T = {$x: `T, x: Slot` for $x in 0..1}
    9 map pair Node Slot T = {($x, $y): `T, x: Node, y: Slot` for $x in Node for $y in Slot}
""")

# Constructors from which the checker cannot infer the whole type.
BARE = parse_rules("""
    3 option V = none
    4 option V = `V`
    3 set T = {}
    3 seq T = []
    1 bag T = {}
    2 Item = Req(`Slot`)
    2 Item = Ack(`Slot`, `bool`)
""")

OPERATORS = parse_rules("""
    4 T = `T` if `bool` else `T`
    3 T = `map K T`[`K`]
    3 T = `record T`.item
    .5 T = `pair T U`[0]
    .5 T = `pair U T`[1]
    .5 T = last(`seq T`) if $1 != [] else `T`
    .5 T = last(`seq T` + [`T`])
    .5 T = `seq T`[`int`] if $2 in indices($1) else `T`
    .3 T = only(`set T`) if len($1) == 1 else `T`
    .2 T = only(`T, x: U` for $x in [`U`])
    1 V = the(`!option V`) if $1 != none else `V`
    .2 int = let $x = `!option int`. `int` if $x == none else the([$x][0])
    1 T = let $x = `U`. `T, x: U`
    .7 T = let $x = `!option V`. `T` if $x == none else `T, x: V`
    1 T = reduce(lambda $x, $y: `T, x: T, y: U`, `seq U`, `!T`)
    .3 T = reduce(lambda $x, $y: `T, x: T, y: int`, range(`int` % 4), `!T`)
    .3 T = max(`seq T` + [`T`], key = lambda $x: `O, x: T`)
    .3 T = min(`T`, `T`, key = lambda $x: `O, x: T`)
    .3 O = min(`set O` | {`O`}, key = lambda $x: (`int, x: O`, $x))
    .3 O = reduce(max, `seq O`, `O`)
    2 option V = reduce(lambda $x, $y: $y if $x == none else `V, x: V`, `!seq V`, none)
    2 O = max(`O`, `O`)
    2 O = min(`O`, `O`)
    .5 O = max(`set O` | {`O`})
    .5 O = min([`O`] + `seq O`)
    .5 O = max(`O, x: S` for $x in `@S`)
    .3 O = min(`O, x: S, y: T` for $x in `@S` for $y in [`T`])

    3 bool = not `bool`
    4 bool = `bool` and `bool`
    3 bool = `bool` or `bool`
    2 bool = `bool` implies `bool`
    6 bool = `T` == `T`
    3 bool = `T` != `T`
    2 bool = `O` < `O`
    2 bool = `O` <= `O`
    2 bool = `O` > `O`
    2 bool = `O` >= `O`
    3 bool = `T` in `set T`
    2 bool = `T` not in `set T`
    1 bool = `T` in `seq T`
    .5 bool = `T` in `bag T`
    .3 bool = `int` in Slot
    .3 bool = `set int` in Few
    .3 bool = `seq int` in Log
    .2 bool = `!option seq int` in Log
    2 bool = `set T` subset `set T`
    1 bool = starts_with(`seq T`, `seq T`)
    2 bool = forall $x in `set T`. `bool, x: T`
    2 bool = exists $x in `set T`. `bool, x: T`
    .5 bool = forall $x in `seq T`. `bool, x: T`
    .5 bool = exists $x: `@K`, $y in `seq T, x: K`. `bool, x: K, y: T`
    .5 bool = forall $x, $y: `@S`. `bool, x: S, y: S`
    .3 bool = exists $x, $y in `set T`. `bool, x: T, y: T`
    .3 bool = forall $x in subsets(`set S`). `bool, x: set S`
    .5 bool = exists ($x, $y) in `set pair U V`. `bool, x: U, y: V`
    .3 bool = forall ($x, $y) in `seq pair U V`. `bool, x: U, y: V`
    .4 bool = forall $x in `!set option V`. $x != none implies `bool, x: V`
    .4 bool = exists $x in `!seq option V`. not ($x == none or `bool, x: V`)
    .4 bool = `set Node` in Majority
    .3 bool = exists $x: Majority. `bool, x: set Node`
    .3 bool = exists $x in Majority. `test, x: quorum`
    .5 bool = `record T`.flag
    .5 bool = `!Item` in Req
    .5 bool = `!Item` in Ack and $1.ok

    5 int = `int` + `int`
    4 int = `int` - `int`
    2 int = `int` * `int`
    1.5 int = `int` // 2
    1.5 int = `int` % 3
    .5 int = `int` // `int` if $2 != 0 else `int`
    .5 int = `int` % `int` if $2 != 0 else `int`
    1 int = -`int`
    1 int = abs(`int`)
    3 int = len(`set T`)
    2 int = len(`seq T`)
    .3 int = len(`bag T`)
    1 int = count(`!bag T`, `T`)
    .5 int = sum(`set int`)
    .5 int = sum(`seq int`)
    1 int = sum(`int, x: T` for $x in `set T` if `bool, x: T`)
    1 int = sum(`int, x: T` for $x in `seq T`)
    .3 int = sum(`int, x: S, y: T` for $x in `@S` for $y in `set T, x: S`)
    1 int = reduce(lambda $x, $y: 3 * $x + `int, y: T`, `seq T`, `int`)
    .5 int = `!Item`.slot
    9 Slot = `int` % 2
    3 Slot = 1 - `Slot`

    4 set T = `set T` | `set T`
    1 set T = `set T` + `set T`
    3 set T = `set T` & `set T`
    3 set T = `set T` - `set T`
    2 set T = {$x for $x in `set T` if `bool, x: T`}
    3 set T = {`T, x: U` for $x in `set U`}
    1 set T = {`T, x: U` for $x in `seq U` if `bool, x: U`}
    .5 set T = {`T, x: S, y: U` for $x in `@S` for $y in `set U, x: S`}
    .5 set T = {`T, x: U, y: V` for $x, $y in `set pair U V`}
    .3 set T = {`T, x: U` for $x, _ in `set pair U V`}
    2 set T = (values(`map K T`) | {})
    2 set T = elems(`seq T`)
    .5 set T = union(`set set T`)
    1 set T = union(`set T, x: U` for $x in `set U`)
    .5 set T = intersection(`set T, x: S` for $x in `@S`)
    .5 set T = reduce(lambda $x, $y: $x | `set T, y: U`, `seq U`, {})
    1 set T = reachable(`set T`, `set pair T T`)
    1 set K = reachable(`K`, `map K set K`)
    1 set K = reachable(`option K`, `map K option K`)
    1 set K = keys(`map K T`)
    9 set set S = subsets(`set S`)
    3 set set Node = Majority
    2 set int = `int`..`int`
    3 set int = range(`int`)
    1 set int = reduce(lambda $x, $y: $x | {$y + len($x)}, `seq int`, `!set int`)
    1 set int = range(`int`, `int`)
    3 set int = indices(`seq T`)

    4 seq T = `seq T` + `seq T`
    2 seq T = reversed(`seq T`)
    2 seq T = `seq T`[min(`Slot`, len($1)):]
    2 seq T = `seq T`[:len($1) // 2]
    2 seq T = (`seq T` with [`Slot`] = `T`) if len($1) > $2 else $1
    2 seq T = [`T`, `T`] with [`Slot`] = `T`
    2 seq T = [$x for $x in `seq T` if `bool, x: T`]
    2 seq T = [`T, x: U` for $x in `seq U`]
    1 seq T = [`T, x: int` for $x in `Slot`..`int`]
    .5 seq T = [`T, x: Slot, y: U` for $x in Slot for $y in `seq U, x: Slot`]
    1 seq T = [`T, x: int, y: U` for ($x, $y) in enumerate(`seq U`)]
    .5 seq T = [`T, x: U, y: V` for $x, $y in zip(`seq U`, `seq V`)]
    2 seq O = sorted(`set O`)
    2 seq O = sorted(`seq O`)
    2 seq T = sorted(`seq T`, key = lambda $x: `O, x: T`)
    1 seq O = sorted(`set O`, key = lambda $x: (`int, x: O`, $x))
    1 seq T = reduce(lambda $x, $y: `seq T, y: U` + $x, `seq U`, [])
    9 seq pair int T = enumerate(`seq T`)
    9 seq pair T U = zip(`seq T`, `seq U`)

    9 bag T = add(`!bag T`, `T`)
    4 bag T = remove(`!bag T`, `T`) if $2 in $1 else $1
    9 map K T = `map K T` with [`K`] = `T`
    3 map K T = reduce(lambda $x, $y: $x with [$y] = `T, x: map K T`, `seq K`, `!map K T`)
    3 map Slot T = `map Slot T` with [0] = `T`, [1] = `T`
    3 pair T U = `pair T U` with [0] = `T`
    3 pair T U = `pair T U` with [1] = `U`
    6 record T = `record T` with item = `T`
    3 record T = `record T` with flag = `bool`, item = `T`
""")

# Without their guards. Most specs in which one of them fails are drawn again.
PARTIAL = parse_rules("""
    3 V = the(`!option V`)
    1.5 T = last(`seq T`)
    2 T = `seq T`[`int`]
    .5 T = `map Slot T`[`int`]
    .3 T = only(`set T`)
    .5 T = max(`set T`, key = lambda $x: `O, x: T`)
    1.5 seq T = sorted(`set T`, key = lambda $x: `O, x: T`)
    1 O = max(`set O`)
    .5 O = min(`set O`)
    1.5 O = max(`O, x: T` for $x in `set T` if `bool, x: T`)
    1.5 O = min(`O, x: T` for $x in `set T` if `bool, x: T`)
    1 int = `int` // `int`
    1 int = `int` % `int`
    9 Slot = `int`
    .5 bool = `!Item`.ok
    .5 set T = intersection(`set set T`)
    3 seq T = `seq T`[`int`:]
    3 seq T = `seq T`[:`int`]
    1 seq T = `seq T`[`Slot`:`int`]
    1 seq T = `seq T` with [`int`] = `T`
    9 bag T = remove(`!bag T`, `T`)
""")

# `formula` is the shape of temporal formulas.
TEMPORAL = parse_rules("""
    4 formula = always `formula`
    6 formula = eventually `formula`
    2 formula = `formula` leads_to `formula`
    1 formula = not `formula`
    1 formula = `formula` and `formula`
    1 formula = `formula` or `formula`
    1 formula = `formula` implies `formula`
    1 formula = forall $x: `@S`. `formula, x: S`
    1 formula = forall $x: `@S`. always `formula, x: S`
    1 formula = exists $x in `@S`. `formula, x: S`
""")

# A `test` is a condition on the innermost bound `quorum`.
MEMBER_TESTS = parse_rules("""
    3 test = forall $x in `quorum`. `bool, x: Node`
    2 test = exists $x in `quorum`. `bool, x: Node`
    2 test = `quorum` subset `set Node`
    1 test = `quorum` subset `quorum` & `set Node`
    1 test = not `quorum` subset `set Node`
    .5 test = `Node` in `quorum`
    .3 test = `set Node` subset `quorum`
""")
QUORUM_TESTS = parse_rules("""
    2 test = not `test`
    3 test = `bool` and `test`
    2 test = `test` and `bool`
    2 test = `test` or `bool`
    2 test = `test` implies `bool`
    1 test = `test` and `test`
    1 test = `test` if `bool` else `test`
    1 test = `bool` if `test` else `bool`
    2 test = `test` and 1 // `Slot` == 1
    2 test = exists $x in `set S`. `test, x: S`
    1 test = forall $x: `@S`. `test, x: S`
""")

# The operators that protocols use most, on few shapes, so that each pair of them is often nested.
# `some` makes a number optional.
COMMON = parse_rules("""
    20 bool = `int` == `int`
    20 bool = `int` != `int`
    20 bool = `int` < `int`
    20 bool = `int` <= `int`
    20 bool = `int` > `int`
    20 bool = `int` >= `int`
    20 bool = `bool` == `bool`
    20 bool = `bool` and `bool`
    20 bool = `bool` or `bool`
    10 bool = starts_with(`seq int`, `seq int`)
    10 bool = `bool` implies `bool`
    15 bool = `set int` == `set int`
    10 bool = not `bool`
    20 bool = `int` in `set int`
    20 bool = `int` not in `set int`
    15 bool = `set int` != `set int`
    15 bool = `set int` subset `set int`
    10 bool = `seq int` == `seq int`
    10 bool = (`int`, `int`) > (`int`, 1)
    25 bool = forall $x in `set int`. `bool, x: int`
    25 bool = exists $x in `set int`. `bool, x: int`

    20 int = `int` + `int`
    20 int = `int` - `int`
    20 int = `int` * `int`
    20 int = `int` // 2
    10 int = `int` % 3
    20 int = `int` if `bool` else `int`
    20 int = max(`int`, `int`)
    20 int = min(`int`, `int`)
    25 int = the(some(`int`))
    10 int = len(`seq int`)
    10 int = count(`!bag int`, `int`)
    10 int = last(`seq int` + [1])
    10 int = `record int`.item
    5 int = len(`set int`)
    5 int = len({(`int, x: int`, $x) for $x in `set int`})
    10 int = max(`set int`)
    15 int = len({`bool`, `bool`})
    15 int = sum(`int, x: int` for $x in `set int`)
    30 int = max(`int, x: int` for $x in `set int` if `bool, x: int`)
    30 int = min(`int, x: int` for $x in `set int` if `bool, x: int`)
    5 int = len(the(`!option seq int`))
    5 int = len(subsets(`set Slot` - `set Slot`) - subsets(`set Slot`))
    5 int = len({`record int` with item = $x for $x in `set int`})

    20 set int = `set int` | `set int`
    20 set int = `set int` & `set int`
    15 set int = `set int` - `set int`
    15 set int = {`int`, `int`}
    30 set int = {`int, x: int` for $x in `set int` if `bool, x: int`}
    10 set int = `int`..`int`
    35 set int = range(`int`)
    25 set int = indices(`seq int`)
    20 set int = elems(`seq int`)
    20 set int = (values(`map Slot int`) | {})
    10 set int = `record set int`.item

    20 seq int = `seq int`[:`int`]
    20 seq int = `seq int`[`Slot`:]
    20 seq int = [`int, x: int` for $x in `seq int` if `bool, x: int`]
    10 seq int = `map Slot seq int`[`Slot`]
    25 seq int = `record seq int`.item
    30 map Slot T = {$x: `T, x: Slot` for $x in Slot}
    40 record T = `@record T`(`T`, `bool`)
    20 record T = `record T` with item = `T`, flag = `bool`
""")
