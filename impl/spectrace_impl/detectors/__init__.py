"""The failure detectors that a settings file can name, as those of the shipped specs do."""
