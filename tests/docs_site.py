"""MkDocs hooks that add the pages outside docs/ to the site.

Links in the repository are relative paths, so that they work in an editor and on a code host. On
the site, docs/ is the root and the other pages keep their paths, so links are rewritten to match.
"""

from __future__ import annotations

import os
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

ROOT = Path(__file__).resolve().parent.parent
OUTSIDE_DOCS = [
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "benchmarks/README.md",
    "examples/README.md",
    "experiments/README.md",
    "experiments/*.svg",
    "impl/README.md",
    "specs/*/README.md",
    "tests/README.md",
    "tests/*/README.md",
]
RELATIVE_LINK = re.compile(r"(?<=\]\()[^)#:\s]+(?=[)#])")


def on_files(files: Files, config: MkDocsConfig) -> Files:
    for pattern in OUTSIDE_DOCS:
        for path in sorted(ROOT.glob(pattern)):
            name = path.relative_to(ROOT).as_posix()
            files.append(File(name, str(ROOT), config.site_dir, config.use_directory_urls))
    return files


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    folder = Path(page.file.abs_src_path).parent

    def rewrite(link: re.Match[str]) -> str:
        target = os.path.relpath(folder / link[0], ROOT).removeprefix("docs/")
        return os.path.relpath(target, os.path.dirname(page.file.src_uri) or ".")

    return RELATIVE_LINK.sub(rewrite, markdown)
