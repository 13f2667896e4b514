#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# .ci/igraph tries again if it gets no headers, and does not pass in .ci/run without them.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/functions
. "$tree/tests/cli/functions"
mkdir -p .ci/conda bin sim tests
cp "$tree/.ci/igraph" .ci
printf '#!/bin/sh\nexit 1\n' > bin/apt-get
printf '#!/bin/sh\necho compiled\n' > bin/make
# A download that succeeds at its fifth call.
cat > .ci/conda/create <<'END'
#!/bin/sh
[ "$1" != --program ] || exit 0
echo >> calls
[ "$(wc -l < calls)" = 5 ] && mkdir -p "$1/include/igraph" &&
    echo '#define IGRAPH_VERSION_MAJOR 1' > "$1/include/igraph/igraph_version.h"
END
chmod +x bin/* .ci/conda/create
export PATH=$scratch/bin:$PATH PAUSE=0
NO_SKIPS='' shows 0 SKIPPED "without the headers it skips" .ci/igraph
rm calls
NO_SKIPS=1 shows 1 'SKIPPED, although' "which is a failure with NO_SKIPS" .ci/igraph
NO_SKIPS=1 shows 0 compiled "a download that fails once is repeated" .ci/igraph
echo "1..$n"
