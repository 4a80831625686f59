"""`watch`, and `validate` per key, on pipes and on OTLP."""
