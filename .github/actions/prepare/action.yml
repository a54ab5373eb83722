name: Prepare
description: Provides Node.js, and restores the tools and what this job has compiled before.
inputs:
  part:
    description: Names the job's caches.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - uses: actions/cache@v6
      with:
        path: ~/.cache/faultline
        key: tools-${{ runner.os }}-${{ inputs.part }}-${{ hashFiles('tools/versions', 'Cargo.lock', 'editor/package-lock.json') }}
    - run: tools/setup rust
      shell: bash
    - uses: Swatinem/rust-cache@v2
      with:
        key: ${{ inputs.part }}
