"""Finds the behaviours of a spec that explain a log, or the reason why there is none.

1. The binding is read, and the sizes of the instance are taken from it or from the log. Networks
   are unbounded, so a capacity never causes a rejection.
2. Every expression of the binding is compiled before the first line is read.
3. Lines are converted to events, in one linear extension of their known partial order.
4. The search keeps every configuration (a state of the spec and the messages in transit) that
   matches the events so far. For each event, it runs the candidate steps with the event's
   arguments, and keeps the results that agree with the logged state and messages. It checks the
   invariants that the step may have affected.
5. A greedy first pass tries silent steps and other orders only where an event has no match
   otherwise. An event that gives its one step in full takes a shortcut. If this pass accepts, and
   has read no event before its cause, the log is accepted.
   Where the configurations multiply, a depth-first search for one explanation runs beside it,
   and for a `.spec` file the solver (../spec/solving/).
6. Otherwise a complete search with partial-order reduction tries all allowed orders, silent steps
   and `[unlogged]` steps. If it reaches a limit, the verdict is `INCONCLUSIVE`.
7. If no configuration is left, the last event is executed again with tracing, to produce the
   diagnosis.
8. Otherwise the reference interpreter replays the steps that were found (audit.py), and each line
   is compared with its steps (line_uses.py).

The *binding* is the user's TOML file that says which steps a line stands for, and which fields to
compare. *Silent* steps are those that it allows without a line, and an `[unlogged]` step is the
last one of a process that was killed before it could log it. validate.py is the entry point.
"""
