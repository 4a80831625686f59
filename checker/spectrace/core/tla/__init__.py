"""TLA+: its front end (language/), its reference evaluator (semantics/), and replays of traces."""
