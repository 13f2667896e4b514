# What `make demo` and `make test` need, for systems on which the user cannot install packages; see .ci/deps.
name: banyan
channels: [conda-forge, nodefaults]
dependencies:
  - gcc=14
  - binutils
  - make
  - pkg-config
  - perl
  - gnuplot
  - glib>=2.68
  - igraph>=0.10
  - gsl
  - json-glib
  - sqlite>=3.38
  - yaml
  - libsoup=3
  - python=3.13
  # pkg-config wants these for GLib and igraph.
  - zlib
  - expat
