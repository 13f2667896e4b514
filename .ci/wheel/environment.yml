# The compiler and the libraries of the wheel.  The sysroot decides which glibc the wheel needs.
name: banyan-wheel
channels: [conda-forge, nodefaults]
dependencies:
  - gcc=14
  - binutils
  - sysroot_linux-64=2.28
  - make
  - pkg-config
  - patchelf
  - auditwheel
  - glib
  - gsl
  - json-glib
  - yaml
  - libsoup=3
  - zlib
  - expat
  # Later versions need ICU, which has 39 MB.
  - libsqlite<3.50
