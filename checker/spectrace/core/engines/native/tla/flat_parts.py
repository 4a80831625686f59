r"""Specialised TLA+ code that works on the parts of split variables, so that it need not join them.

Values are interned, and a state holds their ids. A variable with very many values, such as a set
of messages, is *split*: the state has one id for each range of its elements or keys. With the
*pivots* 3 and 8, the set {1, 4, 7, 9} has the *parts* {1}, {4, 7} and {9}. Each part has few
values. Joining them would intern the whole value in every state, which is what splitting is meant
to avoid. So this emitter extends that of *flat* code (flat.py), the optimised code for hot terms,
with rules for the parts:

    msgs' = msgs \cup {m}    finds the part for m, inserts m there, and copies the other ids
    m \in msgs               looks only into that part
    log[n], log EXCEPT ![n]  read or replace an entry in the part that has the key n
    \A m \in msgs : P(m)     tests each part by itself, so that its result can be cached
    other loops              copy the items of all parts to a buffer, a *list*, which has no id

Any other operator gets the joined value. Further terms:

    partition   the pivots of one variable; its `width` is the number of parts (partition.py)
    column      the term that names one part of a variable
    to fit      to be a set or function that can be split at the pivots
    selection   the subset with a given field, such as the messages with `m.type = "vote"`. Its
                operands are (set, field, wanted value), and the set may be a selection too
    path        a term for a piece of a variable, such as `log[n]`, `DOMAIN log` or a selection.
                The result of a term is cached under the values of the paths that it reads
    binder      a term such as a quantifier, with the operands (set, body) and its name as `data`
    sample      some states of the search, from which `self.shapes` guesses what values look like

The methods write LLVM IR. An `Operand` is a register, or an int that is known at compile time.
These members are inherited:

    value(term), test(term)   emit a term, and return its id or its truth
    known                     the operands of the terms that are evaluated already
    require(condition)        tests an assumption; if it fails, the unspecialised code runs instead
    call(name, ...)           calls a kernel of ../kernels/heap/, often one in parts.py
    _peek(path)               emits a path as a cache key: where it is undefined, 0 and no error
    units.origins             maps a made-up term to the one it serves, for reports of slow terms
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Sequence
from functools import partial, reduce
from itertools import accumulate

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.analysis import SELECTION, find_written_part, operator_of
from spectrace.core.engines.native.tla.emitter import Emitter
from spectrace.core.engines.native.tla.expressions import push_matches
from spectrace.core.engines.native.tla.flat import FlatEmitter
from spectrace.core.engines.native.tla.partition import DOMAINS, POINTWISE, Partition
from spectrace.core.engines.native.tla.rewriting import replace_part
from spectrace.core.engines.native.tla.units import Mode
from spectrace.core.engines.native.tla.writer import Code, Operand
from spectrace.core.tla.semantics.terms import NAMES, Kind, Term, make, sort_terms

Parts = Sequence[Operand]
"""The ids of the parts of a value that fits."""


class PartsEmitter(FlatEmitter):
    """Writes flat code for a model that has split variables."""

    _buffers = 0  # for lists, at the bottom of this function's stack

    def write_body(self) -> Operand:
        """Writes the function's code, and reserves room for its lists on the stack of ids."""
        self._hoisted: dict[tuple[Term, str], Parts] = {}  # by the term and purpose of `_hoist`
        self._lists: set[Operand] = set()  # the registers that hold a list, and no id
        self._listed_domains: dict[Operand, Term] = {}  # for a list of keys, their function
        result = super().write_body()
        # The number of buffers is known only now, so their room is reserved in retrospect.
        if self._buffers:
            with self.at_start(has_tests=False):
                self.store(self.word(h.STACK), self._find_buffer(self._buffers))
            self.store(self.word(h.STACK), self.read_first_top())
        return result

    def _find_buffer(self, number: int) -> Operand:
        """Emits the address of a list's buffer, aligned to 16 bytes."""
        above = self.compute(f"add i64 {self.read_first_top()}, {h.LIST_BYTES * number + 15}")
        return self.compute(f"and i64 {above}, -16")

    def _find(self, term: Term) -> Partition | None:
        """Returns a term's partition; None if it has none, or its whole value is at hand."""
        return None if term in self.known else self.units.partitions.find(term)

    def _keep(self, term: Term, purpose: Hashable, write: Callable[[], Parts], count: int) -> Parts:
        """Calls `write` once for a term and purpose, and reuses its `count` operands from then on.

        Each is entered in `known` under an alias: a dummy ACTION term around `term`, which is never
        evaluated. It has the same free names, so it is forgotten exactly when the term's value
        would be.
        """
        aliases = [make(Kind.ACTION, term, data=(purpose, index)) for index in range(count)]
        if aliases[0] not in self.known:
            operands = write()
            self.known.update(zip(aliases, operands, strict=True))
        return [self.known[alias] for alias in aliases]

    # parts

    def split(self, term: Term, partition: Partition) -> Parts:
        """Emits the parts of a term's value, if possible without building the whole."""
        return self._keep(term, partition, partial(self._split, term, partition), partition.width)

    def _split(self, term: Term, partition: Partition) -> Parts:
        """Emits the parts of a term by the rule for its operator, or else by splitting its value.

        `Partitions.find` has decided which operators can work part by part.
        """
        partitions = self.units.partitions
        operator = operator_of(term)
        if partitions.of_name(term) is partition:
            columns = list(map(self.value, partitions.list_columns(term)))
            # A value that does not fit is whole in the first column, and the others are UNSPLIT.
            self.require(self.compare("ne", columns[1], h.UNSPLIT))
            return columns
        # A filter of a split set and a function constructor are built part by part even if `find`
        # gives them no partition. A term with side effects is always computed as a whole.
        is_filter = operator is Kind.FILTER and partitions.find(term.operands[0]) is partition
        if term.has_effects or not (
            is_filter or operator is Kind.FUNCTION or partitions.find(term) is partition
        ):
            return self._split_value(self.value(term), partition)
        if operator is Kind.IF:
            return self._split_if(term, partition)
        # Of `<<a, b>>[2]` or `[f |-> a, g |-> b].g` only b is split, but a may have an error too.
        if written := find_written_part(term):
            for operand in term.operands[0].operands:
                self.probe(operand)
            return self.split(written, partition)
        if operator in POINTWISE:
            return self._split_pointwise(term, partition)
        # Any other operator of a standard module is split by way of its definition.
        if term.kind is Kind.BUILTIN and operator not in DOMAINS:
            return self.split(self.expand(term), partition)
        # DOMAIN, EXCEPT, filters and constructors remain. They map the parts of their first
        # operand. `fix_domain` gives a constant if the whole sample has had one domain, and else
        # None.
        parts = self.split(term.operands[0], partition)
        if operator in DOMAINS:
            self.require(self.has_class(parts[0], h.FUNCTION))
            return [self.fix_domain(part) or self.read_word(part, h.DOMAIN) for part in parts]
        if operator is Kind.EXCEPT:
            return self._split_except(term, parts, partition)
        return self._split_binder(term, parts, partition)

    def _split_value(self, value: Operand, partition: Partition) -> Parts:
        """Emits the parts of a value that was computed as a whole."""
        pivots = self.units.partitions.pivot_ids[partition]
        # `take_part` gets the index and the flag `by_prefix` packed into one argument. It gives
        # UNSPLIT for a value that does not fit.
        parts = [
            self.call("take_part", pivots, 2 * index + partition.by_prefix, value)
            for index in range(partition.width)
        ]
        self.require(self.compare("ne", parts[0], h.UNSPLIT))
        return parts

    def _split_if(self, term: Term, partition: Partition) -> Parts:
        condition = self.test(term.operands[0])
        if isinstance(condition, int):
            return self.split(term.operands[2 - condition], partition)  # 1 is THEN, 2 is ELSE
        # `choose` merges only one result of its branches, so the parts go through local variables.
        cells = [self.cell(0) for _ in range(partition.width)]

        def fill(branch: Term) -> Operand:
            for cell, part in zip(cells, self.split(branch, partition), strict=True):
                self.store(cell, part)
            return 0

        self.choose(condition, partial(fill, term.operands[1]), partial(fill, term.operands[2]))
        return list(map(self.load, cells))

    def _split_pointwise(self, term: Term, partition: Partition) -> Parts:
        """Applies a union, difference, `@@` or bag operator part by part.

        If one operand is `{x}` or `x :> y`, only the part for x is touched.
        """
        kernel = POINTWISE[operator_of(term)]
        left, right = term.operands
        # Either operand may be the `single` one. `is_first` says that it is the left one.
        for is_first, single, other in ((False, right, left), (True, left, right)):
            key = _find_only_key(single)
            if key and self.units.partitions.find(other) is partition:
                parts = self.split(other, partition)
                index = self._find_part(self.value(key), partition)
                part = self._pick(parts, index)
                if single.kind is Kind.SET and term.kind in (Kind.CUP, Kind.DIFFERENCE):
                    change = "insert" if term.kind is Kind.CUP else "remove"
                    if change == "insert" or not is_first:  # `{x} \ S` is no removal from S
                        return self._put(parts, index, self.call(change, part, self.value(key)))
                elif single.kind is not Kind.SET and kernel == "override":
                    # `@@` prefers its left operand, so the order of the source is restored.
                    operands = [part, self.value(single)][:: -1 if is_first else 1]
                    return self._put(parts, index, self.call(kernel, *operands))
        pairs = zip(self.split(left, partition), self.split(right, partition), strict=True)
        if kernel:
            return [self.call(kernel, *pair) for pair in pairs]
        # The bag operators have no kernel, so their ordinary rule is applied to each pair of parts.
        names = [self.units.name_for(("part", side)) for side in range(2)]
        call = make(term.kind, *names, data=term.data)
        self.units.origins.setdefault(call, term)
        return [
            self._write_with(self.value, call, dict(zip(names, pair, strict=True)))
            for pair in pairs
        ]

    def _write_with(
        self, write: Callable[[Term], Operand], term: Term, values: dict[Term, Operand]
    ) -> Operand:
        """Writes one of several copies of a term's code, with some names bound to parts."""
        with self.repetition(), self.bind(values):
            return write(term)

    def _split_except(self, term: Term, parts: Parts, partition: Partition) -> Parts:
        """Emits the parts of `[f EXCEPT ![k] = v]`, given those of f. It requires that f has k."""
        function, key, value = term.operands
        slot = self._find_slot(parts, self.value(key), partition)
        if slot is None:
            index = self._find_part(self.value(key), partition)
            part = self._pick(parts, index)
            # An empty part counts as a sequence, in which `locate` accepts only numbers.
            self.require(self.compare("ne", self.read_length(part), 0))
            slot = index, part, self.call("locate", part, self.value(key))
            self.require(self.compare("sge", slot[2], 0))
        index, part, position = slot
        # This is the old entry `@`, which the new value may read.
        self.known.setdefault(make(Kind.APPLY, function, key), self.call("item", part, position))
        return self._put(parts, index, self.call("replace", part, position, self.value(value)))

    def _split_binder(self, term: Term, parts: Parts, partition: Partition) -> Parts:
        """Emits the parts of a set filter or function constructor, given the parts of its set."""
        name, body = term.data, term.operands[1]

        def build(keys: Operand) -> Operand:
            with self.repetition():
                size = self.call("count_elements", keys)
                if term.kind is Kind.FILTER:
                    return self.call(
                        "make_subset", push_matches(self, name, keys, size, body), keys
                    )
                return self.map_items(name, keys, size, body, "make_function", keys)

        if all(isinstance(part, int) for part in parts):
            return list(map(build, parts))
        # A loop over the parts needs the body's code only once. Its results are collected on the
        # stack.
        first = self.mark()
        self.loop_plainly(len(parts), lambda index: self._push(build(self._pick(parts, index))))
        built = [self.call("get_pushed", first, index) for index in range(partition.width)]
        self.store(self.word(h.STACK), first)
        return built

    def _push(self, value: Operand) -> None:
        self.call("push", value)

    def _find_slot(
        self, parts: Parts, key: Operand, partition: Partition
    ) -> tuple[Operand, Operand, Operand] | None:
        """Locates a key in a split function whose domain was the same in all sampled states.

        Returns the index of the part, the part, and the key's position in it; None for other
        functions.
        """
        name = make(Kind.VARIABLE, data=self.units.variables[partition.variable])
        guessed = map(self.shapes.guess_domain, self.units.partitions.list_columns(name))
        domains = list(filter(None, guessed))
        whole = len(domains) == len(parts) and self.fold("join_pushed", [*domains], [len(parts)])
        if not whole:
            return None
        # `whole` is the id of the guessed domain, which `fold` has joined at compile time.
        # `is_inside` equals 0 only if the key is a constant that is missing from it.
        position, is_inside = self.find_key(whole, key)
        if is_inside == 0:
            return None
        self.require(is_inside)
        # The position in the whole domain gives the part, and the position within that. Parts with
        # 2 and 3 keys have the `starts` [0, 2, 5], so position 3 is position 1 of part 1.
        starts = list(accumulate(map(len, map(self.shapes.heap.items, domains)), initial=0))
        if starts[-1] == len(parts):  # each part has one key
            index, position = position, 0
        else:
            index = 0
            for own, start in enumerate(starts[1:-1], 1):
                index = self.select(self.compare("uge", position, start), own, index)
            position = self.compute(f"sub i64 {position}, {self._pick(starts[:-1], index)}")
        part = self._pick(parts, index)
        # The guessed domain must be tested: for a variable of the state once, by `fix_domain` at
        # the start of the function, and otherwise here.
        pairs = [(parts[index], domains[index])] if isinstance(index, int) else zip(parts, domains)
        if not all(own in self.variables and self.fix_domain(own) == keys for own, keys in pairs):
            self.require_domain(part, self._pick(domains, index))
        return index, part, position

    def _find_part(self, key: Operand, partition: Partition) -> Operand:
        """Emits the index of the part whose range has a key."""
        pivots = self.units.partitions.pivot_ids[partition]
        index = self.call("find_part", pivots, int(partition.by_prefix), key)
        self.require(self.compare("ult", index, partition.width))
        return index

    def _pick(self, parts: Parts, index: Operand) -> Operand:
        """Emits `parts[index]` for an index that is known only at run time, without a branch."""
        picked = parts[0]
        for own, part in enumerate(parts[1:], 1):
            picked = self.select(self.compare("eq", index, own), part, picked)
        return picked

    def _put(self, parts: Parts, index: Operand, new: Operand) -> Parts:
        """Emits the parts with `new` in place of `parts[index]`."""
        return [
            self.select(self.compare("eq", index, own), new, old) for own, old in enumerate(parts)
        ]

    def _join(self, parts: Parts) -> Operand:
        return self.build("join_pushed", list(parts), len(parts)) if parts[1:] else parts[0]

    # variables

    def _read(self, name: Term) -> Operand:
        if not self.units.partitions.of_name(name):
            return super()._read(name)
        return self._join(list(map(self.value, self.units.partitions.list_columns(name))))

    def assign(self, name: Term, value: Operand) -> None:
        super().assign(name, value)
        # The kernel has written new columns, so the registers with the old ones are stale.
        for column in self.units.partitions.list_columns(name):
            if column is not name:
                self.known.pop(column, None)

    def assign_term(self, name: Term, term: Term) -> None:
        """Assigns a term to a variable; to a split one column by column, without a joined value."""
        partitions = self.units.partitions
        partition = partitions.of_name(name)
        if not partition or partitions.of_name(term) is partition:
            super().assign_term(name, term)
            return
        parts = self.split(term, partition)
        for column, part in zip(partitions.list_columns(name), parts, strict=True):
            self.assign(column, part)

    # reading

    def probe(self, term: Term) -> None:
        """Evaluates a term only because it may have an error, and so does not join its parts."""
        if partition := self._find(term):
            self.split(term, partition)
        else:
            super().probe(term)

    def evaluate(self, term: Term) -> Operand:
        partition = self._find(term.operands[0]) if term.operands else None
        if partition and term.kind is Kind.APPLY and not term.has_effects:
            function, key = term.operands
            return self._read_entry("apply", function, self.value(key), partition)
        if partition and operator_of(term) in DOMAINS:
            return self._join(self.split(term, partition))
        return super().evaluate(term)

    def _read_entry(
        self, kernel: str, function: Term, key: Operand, partition: Partition
    ) -> Operand:
        """Emits `function[key]` from the part with that key. `kernel` is "apply" or "peek".

        "peek" is for the key of a cache: it gives 0 for a missing entry, and does not fail.
        Registers that may hold such a 0 are in `self.partial`, and `key` may be one of them.
        """
        parts = self.split(function, partition)
        if key not in self.partial and (slot := self._find_slot(parts, key, partition)):
            return self.read_item(*slot[1:])
        return self.call(kernel, self._pick(parts, self._find_part(key, partition)), key)

    def _peek_anew(self, path: Term) -> Operand:
        """Emits a path into a split value, such as `log[n]`, as the key of a cache."""
        base = _find_base(path.operands[0])
        partition = self._find(base)
        if partition is None:
            return super()._peek_anew(path)
        if operator_of(path) == SELECTION:
            parts = self._select(path, partition)
            # `select` sets a low bit of its result if it cannot test some element. The ids of sets
            # have none of these, so one test of their bitwise or serves for all parts.
            flags = reduce(lambda left, right: self.compute(f"or i64 {left}, {right}"), parts)
            is_decided = self.has_bits(flags, h.KIND_BITS, h.SET)
            # For a constant wanted value, every element is assumed to be testable. Otherwise the
            # fallback is to select from the joined set.
            if not path.operands[2].free:
                self.require(is_decided)
                return self._join(parts)
            return self.choose(
                is_decided, partial(self._join, parts), partial(super()._peek_anew, path)
            )
        if path.kind is Kind.DOMAIN:
            return self.value(path)
        return self._read_entry("peek", base, self._peek(path.operands[1]), partition)

    def _select(self, path: Term, partition: Partition) -> Parts:
        """Emits the parts of a set, or of a selection from it."""
        if operator_of(path) != SELECTION:
            parts = self.split(path, partition)
            self.require(self.has_class(parts[0], h.SET))
            return parts
        return self._hoist(path, "select", partial(self._select_anew, path, partition))

    def _select_anew(self, path: Term, partition: Partition) -> Parts:
        """Emits the selection from each part. The result may have fewer parts than the partition.

        If the wanted value is a constant, a part in which the sample never had it is left out, and
        its selection is required to be empty.
        """
        elements, field, wanted = path.operands
        # The last argument tells the kernel that its set is itself the result of `select`, which
        # may have the low bit for an untestable element.
        operands = self._peek(field), self._peek(wanted), int(operator_of(elements) == SELECTION)
        parts = [self.call("select", part, *operands) for part in self._select(elements, partition)]
        is_domain = elements.kind is Kind.DOMAIN
        name = elements.operands[0] if is_domain else elements
        if wanted.free or not self.units.partitions.of_name(name):
            return parts
        empty = self.value(make(Kind.SET))
        kept = []
        for part, column in zip(parts, self.units.partitions.list_columns(name), strict=True):
            own = make(Kind.DOMAIN, column) if is_domain else column
            if self.shapes.has_found(own, field, wanted):
                kept.append(part)
            else:
                self.require(self.compare("eq", part, empty))
        return kept or [empty]

    def _hoist(self, term: Term, purpose: str, write: Callable[[], Parts]) -> Parts:
        """Moves code that depends only on the state to the function's start, if it may run often.

        That is assumed in a loop, and in the function for all of `Next`.
        """
        if (term, purpose) in self._hoisted:
            return self._hoisted[term, purpose]
        is_frequent = self._open_loops or self._root.number == self.shapes.heap.words[h.STEPS]
        if not (is_frequent and _reads_only_state(term)):
            return write()
        with self.at_start(has_tests=True):
            self._hoisted[term, purpose] = write()
        return self._hoisted[term, purpose]

    def list_candidates(
        self,
        binder: Term,
        missing: frozenset[Term] = frozenset(),
        passes: Callable[[Emitter, Term], Operand] | None = None,
    ) -> tuple[Operand, Operand]:
        """Lists a binder's elements, and computes the selections in its formula before the loop.

        They would be costly inside it, as each takes a lookup for every part. The result is the
        elements and their number. `missing` has the variables that have no value yet; if there are
        any, nothing is computed ahead. `passes` is only handed on.
        """
        candidates = super().list_candidates(binder, missing, passes)
        for path in () if missing else sort_terms(self.analysis.reads(binder)):
            if operator_of(path) == SELECTION and self._find(_find_base(path)):
                self._peek(path)
        return candidates

    def count_elements(self, term: Term) -> Operand:
        partition = self._find(term)
        if partition is None:
            return super().count_elements(term)
        sizes = [self.call("count_elements", part) for part in self.split(term, partition)]
        return reduce(lambda left, right: self.compute(f"add i64 {left}, {right}"), sizes)

    def list_elements(self, term: Term) -> Operand:
        partition = self._find(term)
        # The code for a VIEW leaves its result on the stack, where the buffers would be.
        if partition is None or self._root.mode is Mode.VIEW:
            return super().list_elements(term)
        parts = self.split(term, partition)
        if all(isinstance(part, int) for part in parts):
            return self._join(parts)
        elements = self._list(term, partition, h.SET)
        if operator_of(term) in DOMAINS:
            self._listed_domains[elements] = term.operands[0]
        return elements

    def list_entries(self, function: Term) -> tuple[Operand, Operand]:
        partition = self._find(function)
        if partition is None or self._root.mode is Mode.VIEW:
            return super().list_entries(function)
        values = self._list(function, partition, h.FUNCTION)
        return values, self.read_length(values)

    def _find_entries(self, collection: Operand, name: Term) -> tuple[Term, Operand] | None:
        """Returns f and its values, if a loop of `name` is over `DOMAIN f` and `f[name]` is used.

        The result is None otherwise. `collection` is the set or list that the loop runs over.
        """
        function = self._listed_domains.get(collection)
        if function is None or name in function.free:
            return super()._find_entries(collection, name)
        if make(Kind.APPLY, function, name) not in self.units.uses:
            return None
        return function, self.list_entries(function)[0]

    def _list(self, term: Term, partition: Partition, kind: int) -> Operand:
        """Emits code that copies the items of all parts to a buffer, and returns that list.

        `kind` is `h.SET` to list elements, or `h.FUNCTION` to list values. They are required to fit
        into the buffer.
        """

        def write() -> Parts:
            parts = self.split(term, partition)
            self.require(self.has_class(parts[0], kind))
            buffer = self._find_buffer(self._buffers)
            self._buffers += 1
            listed = self.call("list_parts", self.push_all(list(parts)), buffer)
            self.require(self.compare("ne", listed, 0))
            self._lists.add(listed)
            return [listed]

        return self._keep(term, kind, partial(self._hoist, term, f"list {kind}", write), 1)[0]

    def divide(self, binder: Term, write: Callable[[Term], Operand]) -> list[Code]:
        r"""Returns a writer of a binder's code for each part of its set; none if that is no gain.

        For `\A k \in DOMAIN f : P(f[k])`, each evaluates `\A k \in DOMAIN p : P(p[k])` with p
        bound to one part. Each part has few values, so a cache usually has the result for it,
        unless the formula also reads a whole variable.
        """
        elements, formula = binder.operands
        whole = elements.operands[0] if elements.kind is Kind.DOMAIN else elements
        partition = self._find(whole)
        if partition is None or whole.kind not in NAMES or binder.has_effects:
            return []
        # A quantifier that has a selection loops over that instead.
        if binder.kind is not Kind.FILTER and self.analysis.narrow(binder) is not elements:
            return []
        name = self.units.name_for(("part", partition))
        # `whole` is the f above, and `name` is p. `entries` are `f[k]` and its replacement `p[k]`.
        entries = [make(Kind.APPLY, function, binder.data) for function in (whole, name)]
        own = name if elements is whole else make(Kind.DOMAIN, name)
        divided = make(binder.kind, own, replace_part(formula, *entries), data=binder.data)
        # These are the paths under which the result is cached, or None if it cannot be cached.
        keys = self.units.list_keys(divided)
        # p is in use if an enclosing binder was divided too. f remains if the formula reads it
        # other than as `f[k]`.
        if name in formula.free or whole in divided.free or keys is None:
            return []
        if any(key.kind in (Kind.VARIABLE, Kind.NEXT) for key in keys):
            return []
        self.units.origins.setdefault(divided, binder)
        for key in keys:
            if name not in key.free:
                self._peek(key)  # once for all parts
        parts = self.split(whole, partition)
        return [partial(self._write_with, write, divided, {name: part}) for part in parts]

    def make_subset(self, first: Operand, whole: Operand) -> Operand:
        # The kernel returns `whole` if nothing was left out, but a list is no value. FALSE is no
        # set, so it makes the kernel intern the items.
        return super().make_subset(first, h.FALSE if whole in self._lists else whole)

    # tests

    def apply_test(self, term: Term) -> Operand:
        r"""Emits `\in`, `\subseteq` or `=` on the parts of a split operand, if possible."""
        is_plain = not term.has_effects and self.units.lost_updates.find_flag(term) is None
        if term.kind not in (Kind.IN, Kind.SUBSETEQ, Kind.EQUAL) or not is_plain:
            return super().apply_test(term)
        left, right = term.operands
        if term.kind is Kind.IN and (partition := self._find(right)):
            # A lazy set, such as `Nat` or `SUBSET S`, is tested by its form without being built.
            if not self.analysis.is_lazy(right):
                return self._test_member(self.value(left), right, partition)
        elif partition := self._find(left):
            tests = self._list_tests(term, partition)
            if tests:
                return self.all_of(tests)
        return super().apply_test(term)

    def _test_member(self, element: Operand, elements: Term, partition: Partition) -> Operand:
        part = self._pick(self.split(elements, partition), self._find_part(element, partition))
        return self.check("contains", part, element)

    def _list_tests(self, term: Term, partition: Partition) -> list[Code]:
        r"""Returns a test for each part of the left operand, whose conjunction is the formula.

        That works for `f \in [S -> T]`, `x \subseteq S`, `x \in SUBSET S` and comparisons with an
        empty value. For other formulas the list is empty.
        """
        left, right = term.operands
        name = self.units.name_for(("part", partition))
        if term.kind is Kind.IN and right.kind is Kind.FUNCTION_SET:
            keys, values = right.operands
            if self.analysis.is_lazy(keys):
                return []
            # The domain is tested once for the whole, and each part only for its values.
            self.count_elements(keys)
            domain = self.value(make(Kind.DOMAIN, left))
            self.require(self.compare("eq", domain, self.value(keys)))
            right = make(Kind.FUNCTION_SET, make(Kind.DOMAIN, name), values)
        elif not (
            term.kind is Kind.SUBSETEQ
            or (term.kind is Kind.IN and right.kind is Kind.POWERSET)
            or (term.kind is Kind.EQUAL and right.kind in _EMPTY and not right.operands)
        ):
            return []
        if name in term.free:
            return []
        formula = make(term.kind, name, right)
        self.units.origins.setdefault(formula, term)

        parts = self.split(left, partition)
        return [partial(self._write_with, self.test, formula, {name: part}) for part in parts]


_EMPTY = (Kind.SET, Kind.TUPLE)


def _find_base(path: Term) -> Term:
    """The set from which any number of selections are made."""
    return _find_base(path.operands[0]) if operator_of(path) == SELECTION else path


def _reads_only_state(term: Term) -> bool:
    """Is a term a variable, its domain, or a selection of these by constants? These cannot fail."""
    if operator_of(term) == SELECTION and term.operands[2].free:
        return False
    if operator_of(term) == SELECTION or term.kind is Kind.DOMAIN:
        return _reads_only_state(term.operands[0])
    return term.kind is Kind.VARIABLE


def _find_only_key(term: Term) -> Term | None:
    """The x of `{x}` or of `x :> y`."""
    is_single = term.kind is Kind.SET and len(term.operands) == 1
    return term.operands[0] if is_single or operator_of(term) == "TLC!:>" else None
