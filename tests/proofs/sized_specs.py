"""The random specs of open_specs.py with what depends on sizes: `len` of sets and sorts, majorities,
sums, products, bags, capacities, collections in messages, nested loops and Byzantine processes.

They meet the other features that a proof must respect: crashes, bounds, views, hidden ghosts,
identity parameters, thresholds with defaults, imports, and messages with receivers and senders.

Arbitrary properties seldom depend on one encoding. So each spec also has a topic, with a variable,
an action and simple claims about it.
"""

import random
import re
from dataclasses import dataclass

from open_specs import Impossible, Known, T, option
from rich_specs import RichWriter

NUMBER = T("int", "0..2")
COMPARISONS = ["==", "!=", "<", "<=", ">", ">="]
TOPICS = ["majority", "count", "sum", "bag", "capacity", "loop", "message", "witness"]


def set_of(t):
    return T("set", f"set[{t.text}]", (t,))


@dataclass
class SizedWriter(RichWriter):
    topic: str = TOPICS[0]

    def __post_init__(self):
        super().__post_init__()
        # Without arithmetic, the spec avoids whatever is encoded with integers.
        self.arithmetic = self.topic in ("count", "sum", "bag") or self.chance(50)
        self.bounds[NUMBER.text] = NUMBER.text
        self.identities = []  # the parameters that are identities of the first sort
        self.thresholds = []  # the parameters whose defaults are formulas
        self.imported = []  # the variables of modules
        self.addressed = set()  # the messages that are sent `to` a process
        self.signed = set()  # the messages that are received `from` a process
        self.in_process = False
        self.may_use_enabled = self.chance(25)

    # declarations

    def spec(self):
        spec = super().spec()
        lines = []
        if self.chance(20):
            lines.append(f"    view {self.variables[0].text}")
        if self.chance(20):
            ghost = self.name()
            lines += [f"    hide {ghost}"] * self.chance(70)
            lines.append(f"ghost {ghost}: 1..{self.pick(['2', *self.numbers])} = 1")
        spec.text += "".join(f"{line}\n" for line in lines)
        return spec

    def _ranges(self):
        ranges = super()._ranges()
        if self.arithmetic:
            return ranges
        self.aliases = [t for t in self.aliases if t == ranges[0]]
        return ranges[:1]

    def _parameters(self):
        sort = self.sorts[0].text
        self.identities = [self.name() for _ in range(self.pick([0, 0, 0, 1, 1, 2]))]
        self.lines += [f"param {name}: {sort}" for name in self.identities]
        if self.chance(30):
            self.thresholds = [self.name()]
            default = self.pick(["len({}) // 2 + 1", "len({}) // 2", "len({})"]).format(sort)
            self.lines.append(f"param {self.thresholds[0]}: int = {default}")

    def _imports(self):
        sort = self.sorts[0]
        if self.chance(25):
            faulty = self.pick(["0", "1", *self.numbers])
            self.lines += ["import quorums", f"    Node = {sort.text}", f"    faulty = {faulty}"]
            self.imported.append(Known("quorums.heard", set_of(sort)))
        if self.arithmetic and self.chance(15):
            room = self.pick(["2", *self.numbers])
            self.lines += ["import queue", f"    Item = {sort.text}", f"    room = {room}"]
            self.imported.append(Known("queue.items", T("seq", f"seq[{sort.text}]", (sort,))))
        self.variables += self.imported

    def _network(self):
        super()._network()
        if any(process.kind == "sort" for process in self.processes):
            self.addressed = {m for m in self.messages if self.chance(40)}
            self.signed = {m for m in self.messages if self.chance(40)}

    def _variable(self, lines, word, into, t):
        """A set may start with any members, so that the first states have many sizes."""
        is_plain_set = t.kind == "set" and t == set_of(t.parts[0]) and t.parts[0] in self.sorts
        if is_plain_set and self.chance(50):
            into.append(Known(self.name(), t))
            lines.append(f"{word} {into[-1].text}: {t.text} in subsets({t.parts[0].text})")
        else:
            super()._variable(lines, word, into, t)

    def _process(self, p):
        self.in_process = True
        super()._process(p)
        self.in_process = False
        for m in sorted(self.signed):  # `from` needs a sender
            names = [self.name() for _ in self.messages[m]]
            params = [f"{x}: {t.text}" for x, t in zip(names, self.messages[m], strict=True)]
            action = f"{self.name()}({', '.join(params)})" if params else self.name()
            message = f"{m}({', '.join(names)})" if names else m
            receiver = " to self" if m in self.addressed else ""
            self.lines += [f"    action {action}", f"        send {message}{receiver}"]

    def handler(self, m):
        head, known = super().handler(m)
        if m not in self.signed:
            return head, known
        sender = Known(self.name(), self.processes[0])
        return f"{head} from {sender.text}", [*known, sender]

    def _quorums(self):
        self._parameters()
        self._imports()
        families = []
        if self.chance(40):
            name = self.name()
            sort = self.sorts[0]
            condition = self.threshold("len(members_)", f"len({sort.text})")
            self.lines.append(f"quorum {name}(members_) of {sort.text} where {condition}")
            families.append((name, sort))
        if self.numbers and self.chance(30):
            self.lines.append(f"assume 2 * {self.numbers[0]} > len({self.sorts[0].text})")
        return families

    def small(self):
        """Also sets, maps, and tuples with an option, which then stand in messages and sets."""
        kind = self.pick(["plain"] * 5 + ["set", "set", "map", "pair"])
        key = self.pick([self.sorts[0], self.enum])
        if kind == "set":
            return set_of(self.pick([key, *self.aliases[:1]]))
        if kind == "map":
            value = self.pick([option(self.sorts[0]), self.ranges[0]])
            return T("map", f"map {key.text} -> {value.text}", (key, value))
        if kind == "pair":
            return T("tup", f"({key.text}?, {self.enum.text})", (option(key), self.enum))
        return self.scalar()

    def type(self, depth=2):
        key = self.pick([self.sorts[0], self.sorts[0], *self.aliases[:1]])
        kind = self.pick(["set"] * 4 + ["numbers", "sets", "limited", "bag"] + ["other"] * 3)
        if kind == "set":
            return set_of(key)
        if kind in ("numbers", "sets"):
            number = NUMBER if self.arithmetic else self.ranges[0]
            value = number if kind == "numbers" else set_of(self.sorts[0])
            return T("map", f"map {key.text} -> {value.text}", (key, value))
        if kind in ("limited", "bag") and self.arithmetic:
            word = "set" if kind == "limited" else "bag"
            return T(word, f"{word}[{key.text}, {self.pick(['1', '2', *self.numbers])}]", (key,))
        return super().type(depth)

    def _faults(self):
        budget = self.pick(["1", "1", "2", *self.numbers])
        if self.topic == "majority":  # enough for a whole quorum
            budget = self.pick([budget, "3"])
        byzantine = [f"fault byzantine({p.text}) <= {budget}" for p in self.processes]
        faults = super()._faults() + (byzantine if self.chance(60) else [])
        if any("stop" in fault or "byzantine" in fault for fault in faults):
            # `enabled` is refused for such processes.
            return [] if any("enabled" in line for line in self.lines) else faults
        return faults

    # the topic

    def _properties(self):
        super()._properties()
        sort = self.sorts[0].text
        chosen = self.name()
        self.lines.append(f"var {chosen}: set[{sort}] in subsets({sort})")
        self.scope = [Known(chosen, set_of(self.sorts[0]))]
        claims = getattr(self, f"_about_{self.topic}")(sort, chosen)
        self.lines += [f"invariant Topic{i}: {claim}" for i, claim in enumerate(claims)]

    def _about_majority(self, sort, chosen):
        claim = self.threshold("len(SET)", f"len({sort})")
        sets = [chosen, f"{sort} - {chosen}"]
        if self.sorts[0] in self.processes:
            sets.append(f"{chosen} & byzantine({sort})")
        return [claim.replace("SET", members) for members in sets]

    def _about_count(self, sort, chosen):
        sizes = [self.size(), f"len({sort} - {chosen})", self.value(NUMBER, 1)]
        return [f"len({chosen}) {self.pick(COMPARISONS)} {size}" for size in sizes]

    def _about_sum(self, sort, chosen):
        weight = self.name()
        self.lines += [
            f"var {weight}: map {sort} -> -1..2 = {{a_: 1 for a_ in {sort}}}",
            f"action {self.name()}(a_: {sort}, n_: -1..2)",
            f"    {weight}[a_] := n_",
        ]
        total = f"sum({weight}[a_] for a_ in {chosen})"
        return [f"{total} {self.pick(COMPARISONS)} {number}" for number in "012"]

    def _about_bag(self, sort, chosen):
        bag = self.name()
        self.lines += [
            f"var {bag}: bag[{sort}{self.pick(['', ', 1', ', 2'])}] = {{}}",
            f"action {self.name()}(a_: {sort})",
            f"    {bag} := add({bag}, a_) if a_ in {chosen} else remove({bag}, a_)",
        ]
        return [f"len({bag}) < 2", f"forall a_ in {chosen}. count({bag}, a_) < 2"]

    def _about_capacity(self, sort, chosen):
        limited = self.name()
        self.lines += [
            f"var {limited}: set[{sort}, {self.pick(['1', '2', *self.numbers])}] = {{}}",
            f"action {self.name()}",
            f"    {limited} += {chosen}",
        ]
        return [f"{limited} == {{}}"]

    def _about_loop(self, sort, chosen):
        table = self.name()
        domains = [chosen, f"{sort} - {chosen}"]
        self.lines += [
            f"var {table}: map {sort} -> set[{sort}] = {{a_: {{}} for a_ in {sort}}}",
            f"action {self.name()}",
            f"    for a_ in {self.pick([sort, *domains])}",
            f"        for b_ in {self.pick(domains)}",
            f"            {table}[{self.pick(['a_', 'b_'])}] += {{{self.pick(['a_', 'b_'])}}}",
        ]
        return [f"forall a_: {sort}. a_ not in {table}[a_]"]

    def _about_message(self, sort, chosen):
        if self.network != "set":  # it would need a handler
            return self._about_witness(sort, chosen)
        m = self.name()
        t, content = self.pick(
            [
                (f"set[{sort}]", "{}"),
                (f"map {sort} -> bool", f"{{{{a_: a_ in {{}} for a_ in {sort}}}}}"),
            ]
        )
        own, other = content.format(chosen), content.format(f"({sort} - {chosen})")
        self.lines += [f"message {m}(c_: {t})", f"action {self.name()}", f"    send {m}({own})"]
        return [f"not sent {m}({own})", f"not sent {m}({other})"]

    def _about_witness(self, sort, chosen):
        relations = [
            "a_ == b_",
            "a_ != b_",
            f"(a_ in {chosen}) {self.pick(['==', '!='])} (b_ in {chosen})",
        ]
        return [f"forall a_: {sort}. exists b_: {sort}. {relation}" for relation in relations]

    # actions

    def change(self, v, is_global):
        t = v.type
        if v in self.imported:
            module, _, _ = v.text.partition(".")
            statement = "hear" if module == "quorums" else self.pick(["put", "put", "take"])
            x = self.name()
            return [f"choose {x} in {self.sorts[0].text}", f"{module}.{statement}({x})"]
        if t.kind == "map" and t.parts[1].kind == "set" and self.chance(50):
            return self.nested_loop(v)
        if t.kind == "set" and t.parts[0].kind == "sort" and self.chance(40):
            x = self.name()
            return [f"choose {x} in {t.parts[0].text}", f"{v.text} += {{{x}}}"]
        if t.kind == "bag" and self.chance(30):
            return [f"{v.text} := remove({v.text}, {self.value(t.parts[0], 0)})"]
        return super().change(v, is_global)

    def nested_loop(self, v):
        key, cell = v.type.parts
        before = self.scope
        self.scope = [x for x in before if x.text != v.text]
        try:
            with self.bound(key, cell.parts[0]) as (outer, inner):
                index = self.pick([outer, self.value(key, 0)])
                return [
                    f"for {outer} in {self.domain(key)}",
                    f"    for {inner} in {self.domain(cell.parts[0])}",
                    f"        if {self.condition(0)}",
                    f"            {v.text}[{index}] {self.pick(['+=', '+=', '-='])} {{{inner}}}",
                ]
        finally:
            self.scope = before

    def send(self):
        (line,) = super().send()
        m = re.match(r"send (\w+)", line)[1]
        if m in self.signed and not self.in_process:
            raise Impossible
        if m in self.addressed:
            line += f" to {self.value(self.processes[0], 0)}"
        return [line]

    # expressions

    def sent(self, among=None):
        text = super().sent(among)
        m = re.match(r"sent (\w+)", text)[1]
        for word, messages in (("to", self.addressed), ("from", self.signed)):
            if m in messages and self.chance(50):
                text += f" {word} {self.value(self.processes[0], 0)}"
        return f"({text})"

    def _a_sort(self, t, depth):
        if self.identities and t == self.sorts[0] and self.chance(60):
            return self.pick(self.identities)
        return super()._a_sort(t, depth)

    def threshold(self, size, total):
        if not self.arithmetic:
            return self.pick(
                [
                    f"2 * {size} {self.pick(['>', '<='])} {total}",
                    f"3 * {size} > 2 * {total}",
                    f"{size} == {total}",
                    f"{size} {self.pick(COMPARISONS)} 1",
                ]
            )
        number = self.pick(["1", "2", *self.numbers])
        if self.thresholds and self.chance(50):
            return f"{size} {self.pick(['>=', '>=', '<'])} {self.thresholds[0]}"
        return self.pick(
            [
                f"2 * {size} {self.pick(['>', '>', '>=', '<='])} {total}",
                f"{size} >= {total} // 2{self.pick(['', ' + 1'])}",
                f"3 * {size} > 2 * {total}",
                f"{size} {self.pick(COMPARISONS)} {total}",
                f"{size} {self.pick(COMPARISONS)} {number}",
            ]
        )

    def some_set(self):
        """A set to count, and the type of its elements."""
        sets = self.places(lambda t: t.kind == "set" and t.parts[0].kind in ("sort", "int"))
        if sets and self.chance(70):
            chosen = self.pick(sets)
            t = chosen.type.parts[0]
            if self.chance(25):
                return f"({chosen.text} {self.pick('|&-')} {self.value(set_of(t), 0)})", t
            return chosen.text, t
        kinds = [p for p in self.processes if p.kind == "sort"]
        if kinds and self.in_property and self.chance(40):
            return f"byzantine({kinds[0].text})", kinds[0]
        t = self.pick([self.sorts[0], self.enum, *self.aliases])
        with self.bound(t) as (x,):
            return f"{{{x} for {x} in {t.text} if {super().plain(0)}}}", t

    def size(self):
        kind = self.pick(["set", "set", "set", "sum", "positions", "bag"])
        bags = self.places(lambda t: t.kind == "bag")
        if kind == "bag" and bags:
            bag = self.pick(bags)
            element = self.value(bag.type.parts[0], 0)
            return self.pick([f"len({bag.text})", f"count({bag.text}, {element})"])
        if kind == "positions":
            with self.bound(NUMBER) as (i,):
                test = self.pick([f"{i} % 2 == 0", f"{i} != 1", f"{i} < 2", super().plain(0)])
                return (
                    f"len({{{i} for {i} in range(0, {self.pick(['3', *self.numbers])}) if {test}}})"
                )
        members, t = self.some_set()
        if kind == "sum":
            with self.bound(t) as (x,):
                return f"sum({self.value(NUMBER, 0)} for {x} in {members})"
        return f"len({members})"

    def plain(self, depth):
        if self.in_property and not self.may_use_enabled:
            self.actions = []
        if not self.chance(30):
            return super().plain(depth)
        if any(x.text == "quorums.heard" for x in self.scope) and self.chance(30):
            return "quorums.reached()"
        if self.arithmetic and self.chance(55):
            other = self.size() if self.chance(50) else self.value(NUMBER, 1)
            return f"{self.size()} {self.pick(COMPARISONS)} {other}"
        members, t = self.some_set()
        if t.kind != "sort" and not self.arithmetic:
            return super().plain(depth)
        families = [name for name, sort in self.quorums if sort == t]
        if families and self.chance(50):
            return f"{members} in {self.pick(families)}"
        total = f"len({t.text})" if t.kind == "sort" else self.pick(["3", *self.numbers])
        return self.threshold(f"len({members})", total)

    def _a_int(self, t, depth):
        if not self.arithmetic:
            return "0"
        if not (depth > 0 and self.chance(50)):
            return super()._a_int(t, depth)
        factor = self.pick(["2", "-2", "3", *self.numbers])
        operation = f"({self.value(t, depth - 1)} {self.pick(['*', '//', '%'])} {factor})"
        return self.pick([operation, operation, self.size(), f"len({self.sorts[0].text})"])


def write_sized(seed, counted=True):
    rng = random.Random(seed)
    for _ in range(40):
        try:
            return SizedWriter(rng, counted, topic=TOPICS[seed % len(TOPICS)]).spec()
        except Impossible, IndexError:
            continue
    raise Impossible
