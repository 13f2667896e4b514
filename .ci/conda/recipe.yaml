# The package for conda; `make conda` builds it with rattler-build.
package:
  name: banyan
  version: ${{ env.get("BANYAN_VERSION") }}

source:
  path: ../..

build:
  script:
    # The flags of conda ask for less optimisation than the release has.
    - make MPI= CFLAGS="$CFLAGS ${{ env.get("BANYAN_CFLAGS", default="-O3 -flto=auto") }}" -j "$CPU_COUNT" install

requirements:
  build:
    - gcc_${{ target_platform }} 14.*
    - sysroot_${{ target_platform }} 2.28.*
    - make
    - pkg-config
  host:
    - glib
    - igraph
    - gsl
    - json-glib
    - libsqlite
    - yaml
    - libsoup 3.*
    - python ${{ env.get("BANYAN_PYTHON", default="3.13") }}.*
    # pkg-config wants these for GLib and igraph.
    - zlib
    - expat
  run:
    - python
    - gnuplot
  ignore_run_exports:
    from_package: [zlib, expat]

tests:
  - script:
      - python -c "import banyan"
      - banyan examples
      - banyan list protocols --plugin banyan-examples/scenarios/write/solutions/loss.py

about:
  summary: A simulator of multicast over overlay networks
  license: GPL-3.0-or-later
  license_file: LICENSE
