"""The generated part of docs/protocols.md, which tests/generate_docs.py writes.

The facts come from the specs, specs/proofs.toml and the runtime.
"""

from __future__ import annotations

import re
from pathlib import Path

from spectrace import load
from spectrace.base.spec_files import shipped_specs
from spectrace.core.instantiate.local import find_obstacles
from spectrace.core.typed.model import InstanceDecl, Model
from spectrace.proving.shipped import shipped_proofs
from spectrace_impl.runtime.protocol import protocol_of

ROOT = Path(__file__).parent.parent
# A spec belongs to the first topic whose pattern matches its whole name, or else to "Others".
TOPICS = {
    "Real systems and incidents": r"dynamodb_dns|etcd_raft|kafka_\w+|pysyncobj|zookeeper",
    "Consensus and replicated logs": r"(raft|epaxos)\w*|(\w+_)?(?<!article_)paxos|paxos_log"
    r"|paxos_progress|zab|viewstamped_replication|chandra_toueg|consensus|replicated_log",
    "Byzantine faults": r"bracha|byzantine_generals|pbft|tendermint\w*",
    "Replicated data": r"chain_replication|\w+_quorum|quorum_\w+|or_set|pacifica|primary_backup",
    "Transactions": r"\w+_commit|transaction|\w+_isolation",
    "Locks and leases": r"(lease|lock)_\w+|redlock|mutual_exclusion|peterson|ricart_agrawala",
    "Rings, channels and snapshots": r"alternating_bit|chandy_lamport|chang_roberts|chord|ewd840"
    r"|ring_election",
    "Sequential objects, for checking histories": r"(append_)?register|counter|element_set"
    r"|fifo_queue|mutex",
    "Sketches from articles": r"article_\w+",
    "Others": r"\w+",
}
# The systems whose logs are in traces/SPEC/. The other logs there are simulated or made up.
REAL_LOGS = {
    "etcd_raft": "etcd-io/raft",
    "pysyncobj": "PySyncObj",
    "raft_election": "etcd",
    "register": "etcd's clients",
    "zookeeper": "ZooKeeper",
}
CITATION = re.compile(r" \(([^()]*\d{4}[^()]*)\)")


def gallery() -> str:
    """A table of protocols for each topic."""
    models = [load(name) for name in shipped_specs()]
    lines = [" · ".join(f"[{topic}](#{_to_anchor(topic)})" for topic in TOPICS), ""]
    for topic in TOPICS:
        lines += [f"## {topic}", ""]
        lines.append("| protocol | source | bugs | explored | proved | runs | real logs |")
        lines.append("|---|---|---|--:|---|---|---|")
        lines += [_format_protocol(model) for model in models if _find_topic(model) == topic]
        lines.append("")
    return "\n".join(lines)


def _to_anchor(heading: str) -> str:
    return heading.lower().replace(",", "").replace(" ", "-")


def _find_topic(model: Model) -> str:
    return next(topic for topic, pattern in TOPICS.items() if re.fullmatch(pattern, model.name))


def _format_row(cells: list[str]) -> str:
    return f"| {' | '.join(cells)} |"


def _format_protocol(model: Model) -> str:
    name = model.name
    failing = [f"`{i.name}`" for i in model.instances.values() if not _holds(i)]
    return _format_row(
        [
            f"[`{name}`](../specs/{name}/README.md): {CITATION.sub('', model.doc)}",
            "; ".join(CITATION.findall(model.doc)),
            f"[{', '.join(failing)}](../specs/{name}/README.md#instances)",
            _describe_exploration(model),
            _describe_proof(name),
            _describe_runtime(model),
            _describe_logs(name),
        ]
    )


def _holds(instance: InstanceDecl) -> bool:
    return instance.expect is not None and instance.expect.verdict == "holds"


def _describe_exploration(model: Model) -> str:
    """The size of the largest instance that holds."""
    size, unit = max(
        (count.number, unit)
        for instance in model.instances.values()
        if instance.expect and _holds(instance)
        for unit, count in instance.expect.counts.items()
        if unit in ("states", "orbits")
    )
    return f"{size:,} {unit}"


def _describe_proof(name: str) -> str:
    sizes = [f"`{size}`" for proof in shipped_proofs() if proof.spec == name for size in proof.any]
    return f"any {', '.join(dict.fromkeys(sizes))}" if sizes else "no"


def _describe_runtime(model: Model) -> str:
    if find_obstacles(model):
        return "no"
    protocol = protocol_of(model.name)
    return "with clients" if protocol.service or protocol.operations else "yes"


def _describe_logs(name: str) -> str:
    if name not in REAL_LOGS:
        return "no"
    assert (ROOT / "traces" / name).is_dir(), name
    return REAL_LOGS[name]
