"""Bugs for the native engines: each changes a few characters in one line of the source.

They were chosen by reading the source, before any was tried. Do not drop one because the audit
misses it. If its line changes, plant the same mistake in the new line.
"""

from typing import NamedTuple

SPEC = "core.engines.native.codegen"
TLA = "core.engines.native.tla"


class Bug(NamedTuple):
    module: str
    right: str
    wrong: str


SYMMETRY = {
    "an optional value is not renamed": Bug(
        f"{SPEC}.canonical.moves",
        "[guard] |= places",
        "[guard] |= places * isinstance(t, types.Sort)",
    ),
    "the keys of a map are not renamed": Bug(
        f"{SPEC}.canonical.symmetry", "to_rank(gen, rename(from_rank(gen, i, t.key)))", "i"
    ),
    "a list of messages is not renamed": Bug(
        f"{SPEC}.canonical.symmetry", "moves.add_slots(array, count, array.slot.shift)", "pass"
    ),
    "all sorts are renamed like the first": Bug(
        f"{SPEC}.canonical.symmetry", "identities.offsets[sort.name] + index", "index"
    ),
    "old bits remain in renamed fields": Bug(
        f"{SPEC}.canonical.symmetry", "changed |= ", "changed = "
    ),
    "a signature depends on a name": Bug(
        f"{SPEC}.canonical.signatures",
        'fn.load("%colours", self.identities.get_number(gen, value))',
        "self.identities.get_number(gen, value)",
    ),
    "a signature depends on the order in a set": Bug(
        f"{SPEC}.canonical.signatures",
        "fn.add(so_far, self._mix(",
        "fn.add(self._mix(so_far), self._mix(",
    ),
    "the group lacks a permutation": Bug(
        f"{TLA}.machine", "[{}, *self._group]", "[{}, *self._group[:-1]]"
    ),
    "the last variable breaks no tie": Bug(
        f"{TLA}.machine", "= len(self._variable_order)", "= len(self._variable_order) - 1"
    ),
    "a set of optional identities is moved from none on": Bug(
        f"{SPEC}.canonical.moves", "radix == first", "radix == 0"
    ),
    "only the first entry of a map is renamed": Bug(
        f"{SPEC}.canonical.moves", "places * _repeat(types.card(key), bits)", "places"
    ),
    "masks with the same stride replace each other": Bug(
        f"{SPEC}.canonical.moves", "|= mask * places", "= mask * places"
    ),
}

REDUCTION = {
    "properties do not tell local states apart": Bug(
        "core.engines.reduction.classes",
        "in visible_positions), residues",
        "in visible_positions), ()",
    ),
    "a message is useful only if it can be received now": Bug(
        "core.engines.reduction.classes", "worklist = list(range(len(masks)))", "worklist = []"
    ),
    "a message counts as sent in the whole class": Bug(
        "core.engines.reduction.classes", "sent_in_class[c] &= ", "sent_in_class[c] = "
    ),
    "refining the classes stops early": Bug(
        "core.engines.reduction.classes",
        "max(finer) == max(self.of)",
        "max(finer) <= max(self.of) + 2",
    ),
    "steps that send different messages are alike": Bug(
        "core.engines.reduction.classes", "received, newly_sent, target_c", "received, 0, target_c"
    ),
    "messages that a property reads are dropped": Bug(
        "core.engines.reduction.build", "hidden - observed.queried - ", "hidden - "
    ),
    "a copy of a process uses the messages of the first": Bug(
        "core.engines.reduction.build", "frozenset(map(rename, useful))", "useful"
    ),
    "the table of useful messages has the wrong word": Bug(
        "core.engines.native.reduction_tables",
        "slot.shift + rank(m.full, x)",
        "rank(m.full, x)",
    ),
}

PACKING = {
    "a number lacks a bit": Bug(
        "core.spec.lower.layout", "(n - 1).bit_length()", "(n - 2).bit_length()"
    ),
    "a length lacks a bit": Bug(
        "core.spec.lower.layout", "count = cap.bit_length()", "count = (cap - 1).bit_length()"
    ),
    "a word has 65 bits": Bug(
        "core.spec.lower.layout", "u + bits <= WORD)", "u + bits <= WORD + 1)"
    ),
    "fields overlap by a bit": Bug("core.spec.lower.layout", "at += b\n", "at += b - (b > 2)\n"),
    "a slice keeps the bits behind it": Bug(
        f"{SPEC}.values.operators", "fn.and_(elements, mask)", "elements"
    ),
    "a word of the key is not compared": Bug(
        f"{TLA}.layout", "key_words, key_words)", "key_words, max(0, key_words - 1))"
    ),
    "the fields of a record are not sorted": Bug(
        f"{TLA}.expressions", "for rank in sorted(values)", "for rank in values"
    ),
    "the image of a set is not sorted": Bug(
        f"{TLA}.expressions",
        'image, "make_set", 0)',
        'image, "make_subset", 0)',
    ),
    "a shortened list keeps its last element": Bug(
        f"{SPEC}.values.updates", "fn.loop(fn.sub(old_length, new_length))", "fn.loop(0)"
    ),
    "a loop leaves each word one slot early": Bug(
        f"{SPEC}.values.elements",
        "(array.per - 1) * array.bits)",
        "max(0, array.per - 2) * array.bits)",
    ),
    "a function's values are in the order of its keys in Python": Bug(
        f"{TLA}.heap", "[by_key[key] for key in self.items(domain)]", "list(by_key.values())"
    ),
}

MEMOS = {
    "only the last word of a key is compared": Bug(
        f"{SPEC}.memos", "fn.or_(difference, fn.xor(word", "fn.or_(0, fn.xor(word"
    ),
    "footprints share their slots": Bug(f"{SPEC}.memos", "padded, i))", "padded))"),
    "a group keeps its first footprint": Bug(f"{SPEC}.memos", "masks = union", "masks = group"),
    "a footprint has the first entry of a map": Bug(
        "core.spec.lower.footprints", "array.at(rank(t.key, key.value))", "array.at(0)"
    ),
    "a footprint has one element of a set": Bug(
        "core.spec.lower.footprints",
        "for i in _ranks(t.elem, x):",
        "for i in [min(_ranks(t.elem, x))]:",
    ),
    "one reader of the same variables is woken": Bug(
        f"{SPEC}.predicates", "readers.get(masks, 0) | 1 << k", "1 << k"
    ),
    "a change of one variable wakes no property": Bug(
        f"{SPEC}.predicates", "mask(reads(predicate))", "mask(sorted(reads(predicate))[1:])"
    ),
    "a table is indexed by the last local": Bug(
        f"{SPEC}.repeats", "fn.or_(fn.shl(index, bits), raw)", "raw"
    ),
    "the key of a quantifier lacks its set": Bug(
        f"{TLA}.analysis", "frozenset((self.narrow(term),))", "frozenset()"
    ),
    "merged keys lose their indices": Bug(
        f"{TLA}.analysis", "for path in dropped for index", "for path in () for index"
    ),
    "a key with a bound name is dropped": Bug(
        f"{TLA}.analysis", "pending += path.operands", "pass"
    ),
    "a memo has at most two keys": Bug(
        f"{TLA}.analysis", "return sort_terms(paths) if", "return sort_terms(paths)[:2] if"
    ),
    "a selection is the key for the whole set": Bug(
        f"{TLA}.analysis", "if value.kind not in (Kind.STRING, Kind.MODEL_VALUE):", "if False:"
    ),
    "an entry is the key for its neighbours": Bug(
        f"{TLA}.analysis",
        "merged.add(common[-1][0])",
        "merged.add(sort_terms(chain[-1] for chain in group)[0])",
    ),
}

CODE = {
    "< of numbers is <=": Bug(
        f"{SPEC}.values.comparisons", '(gen, "slt", a, b)', '(gen, "sle", a, b)'
    ),
    "none is the greatest": Bug(
        f"{SPEC}.values.comparisons",
        'is_number(a.type):\n            return fn.icmp("ult", as_word(gen, a), ',
        'is_number(a.type):\n            return fn.icmp("ult", fn.sub(as_word(gen, a), 1), ',
    ),
    "tuples are ordered by their first part": Bug(
        f"{SPEC}.values.comparisons", "fn.and1(are_equal(gen, x, y), result)", "False"
    ),
    "a union of sets is exclusive": Bug(
        f"{SPEC}.values.operators",
        "else fn.bin(op, x, y)",
        'else fn.bin(op.replace("or", "xor"), x, y)',
    ),
    "a sequence is appended at the wrong place": Bug(
        f"{SPEC}.values.operators", "fn.mul(a_length, shape", "fn.mul(b_length, shape"
    ),
    "a split quantifier skips the last value": Bug(
        "core.spec.lower.footprints",
        "in values(q.domain.attr):",
        "in list(values(q.domain.attr))[:-1]:",
    ),
    "< in TLA+ is <=": Bug(
        f"{TLA}.expressions",
        "code.check(kernel, *map(code.value, term.operands))",
        'code.check(kernel.replace("less", "at_most"), *map(code.value, term.operands))',
    ),
    "a subset is a superset": Bug(
        f"{TLA}.membership",
        '"is_subset", code.value(left), code.value(right)',
        '"is_subset", code.value(right), code.value(left)',
    ),
    "only the last update of an EXCEPT is made": Bug(
        f"{TLA}.expressions", "for change in changes:", "for change in changes[-1:]:"
    ),
    "the last of several actions is left out": Bug(
        f"{TLA}.steps", "for disjunct in term.operands:", "for disjunct in term.operands[:3]:"
    ),
    "the ways of a guard count for later steps": Bug(
        f"{TLA}.steps", "code.store(code.word(h.WEIGHT), weight)", "pass"
    ),
    "a universal quantifier skips the last element": Bug(
        f"{TLA}.emitter",
        'return self.compare("eq", index, size)',
        'return self.compare("sge", index, self.compute(f"sub i64 {size}, 1"))',
    ),
    "a universal quantifier is narrowed like an existential one": Bug(
        f"{TLA}.analysis", "formula = _premise(formula)", "pass"
    ),
    "a disjunction has two operands": Bug(
        f"{TLA}.expressions",
        "any_of([partial(code.test, operand) for operand in term.operands])",
        "any_of([partial(code.test, operand) for operand in term.operands[:2]])",
    ),
    "a wide mask is read with 32 bits to a word": Bug(
        f"{SPEC}.values.elements", "fn.and_(position, 63), 1))", "fn.and_(position, 31), 1))"
    ),
    "setting a bit flips it": Bug(
        f"{SPEC}.values.updates", "fn.or_(old, bit) if on", "fn.xor(old, bit) if on"
    ),
    "<= in TLA+ is <": Bug(
        f"{TLA}.expressions",
        "code.check(kernel, *map(code.value, term.operands))",
        'code.check(kernel.replace("at_most", "less"), *map(code.value, term.operands))',
    ),
    "a filter keeps the others": Bug(
        f"{TLA}.expressions",
        "code.when(code.test(formula))",
        "code.when(code.negate(code.test(formula)))",
    ),
}

AREAS = {
    "symmetry": SYMMETRY,
    "reduction": REDUCTION,
    "packing": PACKING,
    "memos": MEMOS,
    "code": CODE,
}

RULES = "core.engines.reduction.independence"
MASKS = "core.engines.reduction.macro_tables"
PROGRAMS = "core.engines.reduction.macro_programs"
MACRO_STEPS = {
    "the first property observes nothing": Bug(
        RULES, "for prop in instance.properties:", "for prop in instance.properties[1:]:"
    ),
    "the first process is left out": Bug(
        RULES, "else types.values(t))", "else [*types.values(t)][1:])"
    ),
    "a send is invisible": Bug(PROGRAMS, "isinstance(s, ir.Send) or rules", "rules"),
    "the else of a local action is lost": Bug(PROGRAMS, "action, s.orelse)", "action, ())"),
    "a visible variable is not in the mask": Bug(
        MASKS, "row.mask(rules.visible)", "row.mask(sorted(rules.visible)[1:])"
    ),
    "a view lacks a type of message": Bug(
        MASKS, "for message in messages:", "for message in messages[1:]:"
    ),
    "a view has the outgoing channels": Bug(MASKS, "yield receiver, ", "yield sender, "),
    "a view lacks the last content": Bug(MASKS, "(1 << contents) - 1", "(1 << contents - 1) - 1"),
    "the last list is not delivered": Bug(MASKS, "f.LISTS: len(lists)", "f.LISTS: len(lists[:-1])"),
}
