"""What people and other tools read: text, explanations, traces, graphs, TLA+ and SMT-LIB."""
