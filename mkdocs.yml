# `mkdocs serve` previews the site, and `mkdocs build --strict` writes it to site/.
site_name: spectrace
site_description: A model checker for distributed protocols
use_directory_urls: false
hooks: [tests/docs_site.py]  # adds the pages outside docs/

theme:
  name: readthedocs
  highlightjs: false  # Pygments highlights the code, so nothing is loaded from other hosts

markdown_extensions:
  - pymdownx.highlight:
      noclasses: true
      auto_title: false
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}  # as on GitHub

extra_css: [site.css]
exclude_docs: /redirects.toml
not_in_nav: |
  /specs/
  /tests/
  /impl/

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

nav:
  - Home: index.md
  - Tutorial: tutorial.md
  - How-to:
      - I have a design:
          - how-to/counterexamples.md
          - how-to/explore.md
          - how-to/scenario.md
          - how-to/liveness.md
          - how-to/refine.md
          - how-to/prove.md
          - how-to/prove-tla.md
          - how-to/lemma-files.md
          - how-to/weaken.md
          - how-to/long-runs.md
          - how-to/deep-bugs.md
      - I have TLA+:
          - how-to/tla.md
          - how-to/tlc.md
          - how-to/validate-tla.md
      - I have code or logs:
          - how-to/drive.md
          - how-to/drive-requests.md
          - how-to/test-cases.md
          - how-to/drive-async.md
          - how-to/drive-threads.md
          - how-to/drive-web.md
          - how-to/validate.md
          - how-to/watch.md
          - how-to/extract.md
          - how-to/linearizable.md
          - how-to/isolation.md
          - how-to/real-systems.md
      - Run and measure:
          - how-to/run.md
          - how-to/store.md
          - how-to/deploy.md
          - how-to/embed.md
          - how-to/recover.md
          - how-to/compare.md
          - how-to/choosing.md
          - how-to/sweep.md
      - Set up tools:
          - how-to/test.md
          - how-to/editors.md
      - Cookbook:
          - how-to/cookbook/cache.md
          - how-to/cookbook/job-queue.md
          - how-to/cookbook/leader-lease.md
          - how-to/cookbook/outbox.md
          - how-to/cookbook/payment.md
          - how-to/cookbook/pipeline.md
          - how-to/cookbook/saga.md
          - how-to/cookbook/time.md
  - Reference:
      - reference/glossary.md
      - reference/language.md
      - reference/expressions.md
      - reference/semantics.md
      - reference/vacuity.md
      - reference/tla-symmetry.md
      - reference/tla-evaluation.md
      - reference/commands.md
      - reference/systems.md
      - reference/flags.md
      - reference/library.md
      - reference/functions.md
      - reference/drivers.md
      - reference/races.md
      - reference/drive-protocol.md
      - reference/logs.md
      - reference/bindings.md
      - reference/histories.md
      - reference/watch.md
      - reference/run-settings.md
      - reference/clusters.md
      - reference/values.md
      - reference/tla-input.md
      - reference/compatibility.md
      - reference/prover.md
      - reference/audit.md
      - reference/coverage.md
      - protocols.md
      - reference/comparison.md
      - Benchmarks: benchmarks/README.md
      - Examples: examples/README.md
      - Experiments: experiments/README.md
      - Changelog: CHANGELOG.md
  - Internals:
      - Contributing: CONTRIBUTING.md
      - architecture.md
      - internals/search.md
      - internals/reduction.md
      - internals/proofs.md
      - Design decisions: decisions/README.md
