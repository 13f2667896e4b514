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
  - cairo
  - pango
  # Later versions print a warning whenever pango starts.
  - fontconfig<2.16
  - zlib
  # pkg-config reads the files of these for cairo.
  - xorg-xorgproto
  - expat
  # Later versions need ICU, which has 39 MB.
  - libsqlite<3.50
