#!/bin/sh
# Installs the packed starling-client into the empty directory DIR, and builds DIR/bundle.js from app.ts and its imports. Needs no registry.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
client=$here/../../../../client
tools=$client/node_modules
cd "${1:?usage: install.sh DIR}"

echo '{"type": "module"}' >package.json
npm pack --loglevel=error "$client" "$tools/sora-js-sdk"
npm install --offline --no-audit --loglevel=error ./*.tgz
cmp "$client/../../LICENSE" node_modules/starling-client/LICENSE
ln -s "$tools/@types" "$tools/react" "$tools/react-dom" node_modules/
cp "$here/app.ts" "$here/mark.ts" "$here/hooks.js" .
"$tools/.bin/tsc" --strict --module nodenext --target es2022 --skipDefaultLibCheck app.ts
"$tools/.bin/esbuild" app.js --bundle --format=esm --outfile=bundle.js
