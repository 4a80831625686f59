"""How an instance with `network tcp` stores its connections.

All connections from one process to another share one queue, as in a fifo network, and each message
has the number of its connection as its last field. Only the connection that works accepts messages,
so these numbers never decrease along a queue. A handler can take the first message of each number:

    Pay/0  Ask/0  Pay/1  Ask/1  Ask/2
    ^             ^             ^

A few counters belong to each *end*, which is a process and one of its peers. They are hidden
variables, such as `broken Client Server`, which map both identities to a value.
../instantiate/connections.py has the statements that change them.
"""

from __future__ import annotations

from collections.abc import Sequence

from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import apply, either, fresh_element, number
from spectrace.core.spec.typed.values import Rec

BROKEN = "broken"  # how many connections are broken, and so the number of the one that works
USED = "used"  # the connection over which the process sends
NOTICED = "noticed"  # the oldest that it has not closed, and for which it has run no handler
FINISHED = "finished"  # the set of newer ones for which it has; for servers, and peers that close
OPENED = "opened"  # the newest over which either end has received anything; for peers that fail
DOWN = "down"  # may this server refuse the client's dial?
# A client's first connection begins like a later one, but no number tells how far it has got.
TALKED = "talked"  # at the server's end: has either end received anything?
AWAY = "away"  # has this server restarted on connection 0, and received nothing since?

NUMBERS = "connections"  # the name of the capacity for their numbers
END_COUNTERS = USED, NOTICED, FINISHED
REFUSED = -1  # in place of a number, the argument of `on disconnect` after a refused dial
LISTEN = "listen "  # begins the name of the step that ends DOWN; the two kinds of process follow

# The names of parameters and choices in the generated steps.
ONE_END = "one#tcp"
OTHER_END = "other#tcp"
LOSS = "lost messages"  # decides what a break or crash loses; no name in a spec has a space

POSITION = -3  # of the number among the values of a message, before its receiver and its sender


def get_connection(message: Rec) -> int:
    return int(message.values[POSITION])


def list_first_messages(queue: Sequence[Rec]) -> list[Rec]:
    """The first message of each connection."""
    first: dict[int, Rec] = {}
    for message in queue:
        first.setdefault(get_connection(message), message)
    return list(first.values())


def remove_message(queue: tuple[Rec, ...], message: Rec) -> tuple[Rec, ...]:
    at = queue.index(message)
    return queue[:at] + queue[at + 1 :]


def read_connection(queue: ir.Expr, at: ir.Expr) -> ir.Expr:
    """The expression for the connection of a message in a queue."""
    message = apply("index", queue, at)
    assert isinstance(message.type, types.Union)

    def read(record: types.Record) -> ir.Expr:
        name, _ = record.fields[POSITION]
        return apply("field", apply("project", message, attr=record.name), attr=name)

    # A message may declare a field `connection` itself, so the names of this field can differ.
    result = read(message.type.variants[0])
    for record in message.type.variants[1:]:
        result = ir.If(result.type, apply("is", message, attr=record.name), read(record), result)
    return result


def begins_connection(queue: ir.Expr, at: ir.Expr) -> ir.Expr:
    """The condition that a message in a queue is the first of its connection."""
    before = read_connection(queue, apply("sub", at, number(1)))
    return either(apply("eq", at, number(0)), apply("ne", before, read_connection(queue, at)))


def count_older(queue: ir.Expr, connection: ir.Expr) -> ir.Expr:
    """The number of messages in a queue that are on older connections."""
    positions = apply("indices", queue)
    at = fresh_element(positions, "at")
    is_older = apply("lt", read_connection(queue, at), connection)
    return ir.Fold(apply("len", queue).type, "sum", at.name, positions, is_older, number(1))
