"""Proves the TLA+ models of a checkout for any size, or broken variants of them.

    python benchmarks/prove_tla.py FOLDER [--translate | --mutants N] [--classics] [--only TEXT]
    python benchmarks/prove_tla.py FOLDER --strangers read|aside --cpu-limit 40

FOLDER is a checkout of will62794/endive or tlaplus/Examples, or has modules with their `.cfg`.
Of tlaplus/Examples it takes each module with an invariant that TLC confirms, in its smallest model.
`--classics` selects five protocols of tlaplus/Examples and will62794/scimitar, with only their
safety properties. The work is done on a copy. "With ASSUME" means that `prove` asks for one.
`--strangers` selects one half of strangers.toml; FOLDER then has a checkout of each repository.
`--mutants` needs `INIT Init NEXT Next`. It puts each bug into up to four variants: they have it
always, only at size 1, only at larger sizes, or only beyond a constraint.
`--reuse` repeats each proof from the written files, and lets `check` evaluate the lemmas.
With `--time-limit`, a failed proof ends with a report, and the summary counts those that help: they
show a state, or say that the invariant is inductive as configured. `--plain` searches no lemmas.
The exit code is 1 after a false proof or an internal error.
"""

from __future__ import annotations

import argparse
import json
import math
import re
import resource
import shutil
import sys
import tempfile
import time
import tomllib
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from itertools import combinations, islice
from pathlib import Path
from random import Random

from tla import read_manifests

import spectrace
from spectrace.core.base.errors import AuditError, Error, UnsupportedError
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.base.workers import NoResult, run_in_workers
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.terms import Kind, Level, walk
from spectrace.proofs.induction import EncodingTimeout
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.tla.api import Attempt, open_request, translate
from spectrace.proofs.tla.audit import audit_translation
from spectrace.proofs.tla.translation.forms import Untranslatable

Row = tuple[str, str]  # an outcome, and details
BUGS = ("FALSE PROOF", "ERROR")
STRANGERS = Path(__file__).with_name("strangers.toml")
MAX_STATES = 1_000  # in each search that judges a variant
NO_LIMIT = 3600  # seconds; the limit on CPU time comes first
MAX_EDITS = 20  # that are tried on each model
CONSENSUS = """CONSTANTS Acceptor = {a1, a2, a3} Value = {v1, v2} Ballot = {0, 1, 2}
Quorum = {{a1, a2}, {a1, a3}, {a2, a3}} None = None"""
CLASSICS = {  # a module, with its constants and its safety property
    "specifications/Paxos/Voting.tla": (CONSENSUS, r"\A v, w \in chosen : v = w"),
    "specifications/Paxos/Paxos.tla": (
        f"{CONSENSUS} Ballot = [Voting] {{0, 1, 2}}",
        r"\A v, w \in V!chosen : v = w",
    ),
    "specifications/Bakery-Boulangerie/MCBakery.tla": (
        "CONSTANTS N = 2 MaxNat = 2 Nat <- NatOverride",
        "MutualExclusion",
    ),
    "specifications/ewd840/EWD840.tla": ("CONSTANT N = 3", "TerminationDetection"),
    "benchmarks/GermanCache.tla": ("CONSTANTS NODE_NUM = 3 DATA_NUM = 2", r"CtrlProp /\ DataProp"),
}
EDITS = {
    r"\\cup\b": "\\cap",
    r"\\notin\b": "\\in",
    r"\\A\b": "\\E",
    r" \\ ": " \\cup ",
    r"\bTRUE\b": "FALSE",
    r"\bFALSE\b": "TRUE",
    r" > ": " >= ",
    r" < ": " <= ",
    r" (#|/=) ": " = ",
    r"~": " ",
    r"\b0\b": "1",
    r"\b1\b": "2",
}


@dataclass
class Model:
    module: Path
    config: Path
    label: str = ""

    @property
    def name(self) -> str:
        return self.label or f"{self.config.parent.name}.{self.config.stem}"

    def append(self, line: str) -> None:
        text = self.module.read_text(encoding="utf-8")
        self.module.write_text(text.replace("\n====", f"\n{line}\n====", 1), encoding="utf-8")

    @with_deep_stack
    def translate(self) -> Attempt:
        options = ProveArguments(self.module, unbounded=True)
        return translate(open_request(TlaOptions(self.module, self.config), (), options))

    def prove(self, **options: float) -> spectrace.CommandResult:
        options.setdefault("time_limit", NO_LIMIT)
        return spectrace.prove(self.module, config=self.config, unbounded=True, jobs=1, **options)


def configure(module: Path, constants: str, safety: str) -> Model:
    model = Model(module, module.with_suffix(".cfg"))
    model.append(f"ToProve == {safety}")
    model.config.write_text(f"INIT Init NEXT Next INVARIANT ToProve\n{constants}\n", "utf-8")
    return model


def list_models(folder: Path, classics: bool) -> Iterator[Model]:
    if classics:
        yield from (configure(folder / x, *CLASSICS[x]) for x in CLASSICS if (folder / x).exists())
    elif listed := list(read_manifests(folder)):
        smallest: dict[str, str] = {}
        for entry in sorted(listed, key=lambda x: (x.module, x.recorded.distinct or math.inf)):
            config = (folder / entry.config).read_text("utf-8")
            if entry.recorded.verdict == "success" and re.search(r"(?m)^\s*INVARIANT", config):
                smallest.setdefault(entry.module, entry.config)
        yield from (Model(folder / name, folder / smallest[name]) for name in smallest)
    elif settings := sorted(folder.glob("benchmarks/*.config.json")):
        for path in settings:
            name = path.name.partition(".")[0]
            data = json.loads(path.read_text("utf-8"))
            lines = [data["constants"]] if isinstance(data["constants"], str) else data["constants"]
            if path.with_name(f"{name}_IndProofs.tla").exists():
                yield configure(path.with_name(f"{name}.tla"), "\n".join(lines), data["safety"])
    else:
        models = [Model(x.with_suffix(".tla"), x) for x in sorted(folder.rglob("*.cfg"))]
        yield from (model for model in models if model.module.exists())


def copy_strangers(folder: Path, copy: Path, set_aside: bool) -> Iterator[Model]:
    """Each gets a copy of the modules in its folder."""
    for name, entry in tomllib.loads(STRANGERS.read_text("utf-8")).items():
        if entry["set_aside"] != set_aside:
            continue
        checkout = folder / entry["repository"].partition("/")[2]
        original = checkout / entry["module"]
        if not original.exists():
            print(f"skipped {name}: there is no {original}")
            continue
        (copy / name).mkdir()
        for module in original.parent.glob("*.tla"):
            shutil.copy(module, copy / name)
        model = Model(copy / name / original.name, copy / name / f"{original.stem}.cfg", name)
        if "settings" in entry:
            model.config.write_text(entry["settings"], "utf-8")
        else:
            shutil.copy(checkout / entry["config"], model.config)
        yield model


def copy_models(options: argparse.Namespace, copy: Path) -> Iterator[Model]:
    if options.strangers:
        return copy_strangers(options.folder, copy, options.strangers == "aside")
    ignored = shutil.ignore_patterns(".*", "*.pdf", "*.jar")
    shutil.copytree(options.folder, copy, ignore=ignored, dirs_exist_ok=True)
    return list_models(copy, options.classics)


def run_translation(model: Model, options: argparse.Namespace) -> Row:
    attempt = model.translate()
    if options.keep:
        (options.keep / f"{model.name}.spec").write_text(attempt.translation.text, "utf-8")
    if not options.audit:
        return "translated", ""
    parts = attempt.bridge, attempt.model, attempt.witnesses
    audit = with_deep_stack(audit_translation)(*parts, Budget(), None)
    actions = {action.name for action in attempt.constants.model.actions}
    covered = f"{len(audit.actions)} of {len(actions)} actions"
    covered += "" if audit.includes_configured else ", not as configured"
    covered += "" if audit.includes_theorem else ", not as stated"
    return "translated", f"{audit.states} states agree at {len(audit.sizes)} sizes, {covered}"


def run_proof(model: Model, options: argparse.Namespace) -> Row:
    for old in model.module.parent.glob(f"{model.module.stem}_lemmas.*"):
        old.unlink()
    result = model.prove(
        find_lemmas=not options.plain, write=options.reuse, time_limit=options.time_limit
    )
    data = result.data()
    missing = data["missing_assumptions"]
    if options.keep:
        (options.keep / f"{model.name}.txt").write_text(f"{result}\n", "utf-8")
    if result.verdict != "holds" and not missing:
        shown = "no state"
        if data["cti"] or data["trace"]:
            shown = "a state"
        elif data["inductive_as_configured"]:
            shown = "inductive as configured"
        return f"{result.verdict}, {shown}", result.lines()[1]
    if data["not_written"]:
        return "proved, but not written", data["not_written"]
    if options.reuse and (missing or data["found_lemmas"] or data["warnings"]):
        model.append("\n".join(f"ASSUME {formula}" for formula in missing))
        if (again := model.prove(audit=False)).verdict != "holds":
            return "proved, but not again", again.lines()[1]
    if path := data["written_to"]:
        checked = spectrace.check(path, max_states=MAX_STATES, engine="python", deadlock=False)
        if checked.verdict not in ("holds", "unknown"):
            return "proved, but not checked", checked.lines()[1]
    is_types = all("type" in name.lower() for name in data["theorem"]["properties"])
    outcome = "proved" + " with ASSUME" * bool(missing) + ", only types" * is_types
    arbitrary = ", ".join(data["theorem"]["arbitrary"]) or "nothing"
    return outcome, f"{len(data['found_lemmas'])} lemmas; arbitrary: {arbitrary}"


def list_edits(attempt: Attempt) -> list[tuple[Path, int, str]]:
    """Each is a file, the number of a line of Next, and its new text."""
    model = attempt.request.module.model
    edits = set()
    for term in walk([model.next]):
        if term.location is None or term.location.generated:
            continue
        source = term.location.source
        line = source.line(term.location.span.line).partition("\\*")[0]
        for pattern, new in EDITS.items():
            for old in re.finditer(pattern, line):
                text = line[: old.start()] + new + line[old.end() :]
                edits.add((Path(source.name), term.location.span.line, text))
        for operand, part in zip(term.operands, term.location.parts, strict=False):
            span = part.span
            if (
                term.kind is Kind.AND
                and operand.level < Level.ACTION
                and span.line == span.end_line
            ):
                line = source.line(span.line)
                text = f"{line[: span.column - 1]}TRUE{line[span.end_column - 1 :]}"
                edits.add((Path(source.name), span.line, text))
    return sorted(edit for edit in edits if edit[0].is_file())


def make_constants(attempt: Attempt, sizes: dict[str, int]) -> dict[str, str]:
    """The constants for other sizes. Families are majorities."""
    problem = attempt.translation.problem
    members = {x: [f"{x}{n}" for n in range(sizes[x])] for x in problem.sorts if x in sizes}
    for family, sort in problem.families.items():
        if sort in sizes:
            majorities = combinations(members[sort], sizes[sort] // 2 + 1)
            members[family] = [f"{{{', '.join(subset)}}}" for subset in majorities]
    sets = {name: f"{{{', '.join(items)}}}" for name, items in members.items()}
    return {name: str(size) for name, size in sizes.items()} | sets


@with_deep_stack
def is_broken(model: Model, constants: dict[str, str]) -> bool:
    """Does a short random search with the TLA+ evaluator find a violation?"""
    random = Random(0)
    with suppress(Error, EvaluationError):
        opened = OpenModel(TlaOptions(model.module, model.config, constants=constants))
        opened.check_assumptions()
        pending = list(islice(opened.evaluator.initial_states(), MAX_STATES // 10))
        seen = set(pending)
        while pending and len(seen) < MAX_STATES:
            state = pending.pop(-1 if random.random() < 0.9 else random.randrange(len(pending)))
            if not all(opened.evaluator.holds(x.term, state) for x in opened.model.invariants):
                return True
            new = [x.state for x in opened.evaluator.successors(state) if x.state not in seen]
            pending += random.sample(new, len(new))
            seen.update(new)
    return False


def list_conditions(attempt: Attempt) -> Iterator[tuple[str, str, dict[str, int]]]:
    """A kind of variant, the condition under which it has the bug, and sizes that allow this."""
    problem = attempt.translation.problem
    yield "as configured", "TRUE", {}
    yield "only beyond a constraint", "ticks > 8", {}
    for name, size in () if problem.frozen else problem.sizes.items():
        if name in problem.sorts or type(attempt.constants.values.get(name)) is int:
            number = f"Sizes!Cardinality({name})" if name in problem.sorts else name
            yield "only at larger sizes", f"{number} > {size + 1}", {name: size + 2}
            if size > 1:
                yield "only at size 1", f"{number} = 1", {name: 1}


def write_variant(model: Model, attempt: Attempt, condition: str) -> Model:
    """It has the lemmas of the original. With them, only the prover can notice the bug."""
    variant = Model(*(model.module.with_name(f"Variant{x}") for x in (".tla", ".cfg")))
    config = model.config.read_text("utf-8").replace("NEXT Next", "NEXT VariantNext")
    step = f"IF {condition} THEN Bug!Next ELSE Next"
    lines = [f"EXTENDS Naturals, {model.module.stem}", "Bug == INSTANCE Edited"]
    lines.append("Sizes == INSTANCE FiniteSets")
    if "ticks" in condition:
        same = ", ".join(variable.name for variable in attempt.request.module.model.variables)
        step = rf"(({step}) /\ ticks' = ticks) \/ (ticks' = ticks + 1 /\ UNCHANGED <<{same}>>)"
        lines += ["VARIABLE ticks", r"VariantInit == Init /\ ticks = 0", "Early == ticks < 3"]
        config = config.replace("INIT Init", "INIT VariantInit") + "\nCONSTRAINT Early"
    lines = ["---- MODULE Variant ----", *lines, f"VariantNext == {step}", "===="]
    variant.module.write_text("\n".join(lines), "utf-8")
    variant.config.write_text(config, "utf-8")
    name = model.module.stem
    lemmas = model.module.with_name(f"{name}_lemmas.tla")
    copy = lemmas.with_name("Variant_lemmas.tla")
    copy.unlink(missing_ok=True)
    if lemmas.exists():
        copy.write_text(
            re.sub(rf"\b{name}", "Variant", lemmas.read_text("utf-8"), count=2), "utf-8"
        )
    return variant


def run_original(model: Model) -> Row:
    """Writes the lemmas and assumptions of its proof."""
    result = model.prove(find_lemmas=True, write=True, audit=False)
    missing = result.data()["missing_assumptions"]
    model.append("\n".join(f"ASSUME {formula}" for formula in missing))
    return "proved" if missing or result.verdict == "holds" else str(result.verdict), ""


def run_mutant(variant: Model) -> Row:
    """The proof has no audit, which could hide that it is false."""
    result = variant.prove(audit=False, timeout=0.3, max_states=20_000)
    is_proved = result.verdict == "holds" or result.data()["missing_assumptions"]
    return "FALSE PROOF" if is_proved else str(result.verdict), result.lines()[1]


def measure(name: str, work: Callable[[], Row], seconds: int) -> str:
    """Does the work in a process with a limit on its CPU time, and prints a row."""

    def run(_: None) -> tuple[str, str, float]:
        resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))
        try:
            row = work()
        except Untranslatable as error:
            row = "refused", f"{error.location and Path(error.location.place).name}: {error}"
        except EncodingTimeout as error:
            row = "out of time", str(error)
        except AuditError as error:
            row = "ERROR", str(error)
        except Error as error:
            row = "refused" if isinstance(error, UnsupportedError) else "not loaded", str(error)
        return *row, time.process_time()

    ((_, result),) = run_in_workers(run, [None], 1)
    if isinstance(result, NoResult):
        result = "ERROR" if result.exception else "out of time", result.exception or "", seconds
    outcome, details, cpu = result
    print(f"{cpu:6.1f}  {outcome:<20} {name}  {' '.join(details.split())[-300:]}", flush=True)
    return outcome


def measure_mutants(model: Model, options: argparse.Namespace) -> Iterator[str]:
    if measure(model.config.stem, partial(run_original, model), options.cpu_limit) != "proved":
        return
    original = model.translate()
    text = re.sub(r"MODULE +\w+", "MODULE Edited", model.module.read_text("utf-8"), count=1)
    edits = [edit[1:] for edit in list_edits(original) if edit[0] == model.module]
    counts: Counter[str] = Counter()
    for number, line in Random(options.seed).sample(edits, len(edits))[:MAX_EDITS]:
        lines = text.split("\n")
        lines[number - 1] = line
        model.module.with_name("Edited.tla").write_text("\n".join(lines), "utf-8")
        done = {kind for kind, count in counts.items() if count == options.mutants}
        if not is_broken(write_variant(model, original, "TRUE"), {}):
            continue
        for kind, condition, sizes in list_conditions(original):
            variant = write_variant(model, original, condition)
            if kind not in done and (
                not sizes or is_broken(variant, make_constants(original, sizes))
            ):
                done.add(kind)
                counts[kind] += 1
                name = f"{model.module.name}:{number} `{line.strip()}` if {condition}"
                outcome = measure(name, partial(run_mutant, variant), options.cpu_limit)
                yield f"broken {kind}, {outcome}"
        if counts["as configured"] == options.mutants:
            return


def summarise(counts: Counter[str]) -> str:
    def count(pattern: str) -> int:
        return sum(number for outcome, number in counts.items() if re.search(pattern, outcome))

    return (
        f"{counts.total()} models, {count('refused|not loaded')} refused, "
        f"{count('^proved(?!, but)')} proved; of these, {count('only types')} only check types, "
        f"and {count('ASSUME')} need an ASSUME; {count('^proved, but')} more cannot be repeated; "
        f"{count('a state|as configured')} of {count('state|as configured|out of time')} failures "
        "show a state, or are inductive as configured"
    )


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("folder", type=Path)
    parser.add_argument("--classics", action="store_true")
    parser.add_argument("--strangers", choices=("read", "aside"), help="a half of strangers.toml")
    parser.add_argument("--only", default="", help="a pattern for the paths of configurations")
    parser.add_argument("--translate", action="store_true", help="translate, and prove nothing")
    parser.add_argument("--audit", action="store_true", help="with --translate: audit that")
    parser.add_argument("--reuse", action="store_true", help="prove again with what was written")
    parser.add_argument("--plain", action="store_true", help="do not search for lemmas")
    parser.add_argument("--time-limit", type=float, default=NO_LIMIT, help="that of each proof")
    parser.add_argument("--mutants", type=int, default=0, help="the bugs for each model")
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--cpu-limit", type=int, default=60, help="seconds for each model")
    parser.add_argument("--keep", type=Path, help="a folder for the translations or the reports")
    options = parser.parse_args()
    if not options.translate:  # the imports are not part of each row
        spectrace.prove("two_phase_commit", find_lemmas=True, unbounded=True, jobs=1)
    counts: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as copy:
        for model in copy_models(options, Path(copy)):
            if not re.search(options.only, model.config.as_posix()):
                continue
            if options.mutants:
                counts.update(measure_mutants(model, options))
            else:
                work = partial(run_translation if options.translate else run_proof, model, options)
                counts[measure(model.name, work, options.cpu_limit)] += 1
    print("; ".join(f"{outcome}: {count}" for outcome, count in counts.most_common()))
    if not options.mutants:
        print(summarise(counts))
    return int(any(outcome.endswith(BUGS) for outcome in counts))


if __name__ == "__main__":
    sys.exit(main())
