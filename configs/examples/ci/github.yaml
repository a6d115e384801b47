# .github/workflows/scheduler.yaml: shows findings next to the lines of a pull request.
name: scheduler
on: pull_request
jobs:
  validate:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: |
          curl -fsSL "$TIGHTFIT_URL/tightfit-0.4.0-linux-amd64.tar.gz" | sudo tar -xz -C /usr/local --strip-components=1
          tightfit validate --strict -o github configs/scheduler
        env:
          TIGHTFIT_URL: ${{ vars.TIGHTFIT_URL }}
