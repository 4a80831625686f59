"""Plain values, as drivers, `watch`, logs and histories give them: docs/reference/values.md."""
