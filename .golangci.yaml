version: "2"
linters:
  default: standard
  exclusions:
    # Close and printing to a terminal, whose errors nobody could act on.
    presets: [std-error-handling]
issues:
  # Findings in exempt files are dropped afterwards, and must not use up a limit.
  max-issues-per-linter: 0
  max-same-issues: 0
