"""The typed core: types, values, expressions, models and instances."""
