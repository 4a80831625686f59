"""Prints the lowest version that pyproject.toml allows of each dependency, as requirements for pip.

The extra `dev` is left out: its tools do not run spectrace.
"""

import re
import tomllib
from pathlib import Path


def lowest_versions(settings: dict) -> list[str]:
    project = settings["project"]
    requirements = [*settings["build-system"]["requires"], *project["dependencies"]]
    for extra, needed in project["optional-dependencies"].items():
        if extra != "dev":
            requirements += needed
    pins = set()
    for requirement in requirements:
        if requirement.startswith(f"{project['name']}["):
            continue
        bound = re.match(r"([\w.-]+)[>=]=([\d.]+)", requirement)
        if bound is None:
            raise SystemExit(f"pyproject.toml: `{requirement}` names no lowest version")
        _, separator, marker = requirement.partition(";")
        pins.add(f"{bound[1]}=={bound[2]}{separator}{marker}")
    return sorted(pins)


if __name__ == "__main__":
    text = (Path(__file__).parent.parent / "pyproject.toml").read_text(encoding="utf-8")
    print("\n".join(lowest_versions(tomllib.loads(text))))
