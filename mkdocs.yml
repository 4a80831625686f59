# The settings of Zensical. `python tests/docs_site.py` writes the site to site/.
site_name: spectrace
site_description: A model checker for distributed protocols
use_directory_urls: false

theme:
  font: false  # so that nothing is loaded from other hosts
  icon:
    logo: lucide/waypoints
  features:
    - content.code.copy
    - navigation.footer
    - navigation.sections
    - navigation.tabs
    - search.highlight
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: lucide/moon, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: lucide/sun, name: Switch to light mode}

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}  # as on GitHub

extra_css: [site.css]

nav:
  - Home: index.md
  - Tutorial: tutorial.md
  - How-to:
      - I have a design:
          - how-to/counterexamples.md
          - how-to/explore.md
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
          - how-to/sweep.md
      - Set up tools:
          - how-to/test.md
          - how-to/editors.md
      - Cookbook:
          - how-to/cookbook/cache.md
          - how-to/cookbook/outbox.md
          - how-to/cookbook/payment.md
          - how-to/cookbook/pipeline.md
          - how-to/cookbook/reconnect.md
          - how-to/cookbook/saga.md
          - how-to/cookbook/time.md
  - Reference:
      - reference/glossary.md
      - The language:
          - reference/language.md
          - reference/expressions.md
          - reference/semantics.md
          - reference/errors.md
      - Commands and library:
          - reference/commands.md
          - reference/flags.md
          - reference/json.md
          - reference/library.md
          - reference/functions.md
          - reference/systems.md
      - Verdicts and proofs:
          - reference/verdicts.md
          - reference/vacuity.md
          - reference/prover.md
      - TLA+:
          - reference/tla-input.md
      - Testing code:
          - reference/drivers.md
          - reference/races.md
          - reference/drive-protocol.md
          - reference/values.md
      - Logs and histories:
          - reference/logs.md
          - reference/bindings.md
          - reference/histories.md
          - reference/watchers.md
      - Clusters:
          - reference/run-settings.md
          - reference/clusters.md
  - Examples:
      - protocols.md
      - Tested libraries: examples/README.md
      - Experiments: experiments/README.md
  - Benchmarks:
      - Overview: benchmarks/README.md
      - benchmarks/scaling.md
      - benchmarks/verdicts.md
      - benchmarks/proofs.md
      - benchmarks/code.md
      - benchmarks/logs.md
      - reference/comparison.md
  - Changelog: CHANGELOG.md
  - For maintainers:
      - Contributing: CONTRIBUTING.md
      - internals/architecture.md
      - internals/search.md
      - internals/reduction.md
      - internals/symbolic-liveness.md
      - internals/proofs.md
      - internals/audit.md
      - internals/vacuity.md
      - internals/semantics.md
      - internals/tla.md
      - internals/testing.md
      - internals/logs.md
      - internals/simulation.md
      - internals/limits.md
      - Design decisions: internals/decisions.md
