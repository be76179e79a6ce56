// What a bundler cannot see: the code of others inside a library, and the terms of a library without a licence file.

/**
 * @typedef {object} Notice
 * @property {string} name
 * @property {string} license The name of a text file in this folder, or Apache-2.0, or "public domain".
 * @property {string} credit
 *
 * @typedef {object} Contents
 * @property {string[]} [versions] The versions whose contents are known. Any other version stops the build.
 * @property {string[]} [packages] Packages from npm that the library has bundled. Their dependencies count too.
 * @property {Notice[]} [notices] Code that is compiled into the library, copied or ported.
 * @property {string} [credit] For a library without a licence file. It gets the standard text of its licence.
 */

/** @type {(name: string, license: string, credit: string) => Notice} */
const notice = (name, license, credit) => ({ name, license, credit });

const sqlite = notice('SQLite', 'public domain', 'The authors of SQLite disclaim copyright to its source code.');

/** Emscripten adds its own JavaScript and a C library to the WebAssembly that it compiles. */
const emscripten = [
  notice(
    'Emscripten',
    'MIT',
    'Copyright (c) 2010-2014 Emscripten authors\nCopyright Joyent, Inc. and other Node contributors',
  ),
  notice('musl', 'MIT', 'Copyright (c) 2005-2020 Rich Felker, et al.'),
];

/** @type {Record<string, Contents>} */
export const containedCode = {
  '@bokuweb/zstd-wasm': {
    versions: ['0.0.27'],
    credit: 'Copyright (c) bokuweb',
    notices: [
      notice('Zstandard', 'BSD-3-Clause', 'Copyright (c) Meta Platforms, Inc. and affiliates. All rights reserved.'),
      ...emscripten,
    ],
  },
  // The Cargo.lock of its repository lists the crates.
  '@platformatic/wasm-utils': {
    versions: ['0.2.1'],
    notices: [
      notice('crc32c', 'Apache-2.0', 'By Zack Owens'),
      notice('dlmalloc', 'Apache-2.0', 'By Alex Crichton'),
      notice('lz4_flex', 'MIT', 'Copyright (c) 2020 Pascal Seitz'),
      notice('Rust standard library', 'Apache-2.0', 'By the Rust Project Developers'),
      notice('snap', 'BSD-3-Clause', 'Copyright 2011, The Snappy-Rust Authors. All rights reserved.'),
      notice('twox-hash', 'MIT', 'Copyright (c) 2015 Jake Goulding'),
    ],
  },
  '@sqlite.org/sqlite-wasm': { versions: ['3.55.0-build1'], notices: [sqlite, ...emscripten] },
  '@xterm/xterm': {
    versions: ['6.0.0'],
    notices: [notice('Visual Studio Code', 'MIT', 'Copyright (c) Microsoft Corporation. All rights reserved.')],
  },
  'better-sqlite3': { versions: ['12.9.0', '13.2.0'], packages: ['node-addon-api'], notices: [sqlite] },
  // The file COPYING of jq lists its parts. Its folder vendor also has Oniguruma.
  'jq-wasm': {
    versions: ['3.0.0-jq-1.8.2'],
    notices: [
      notice('jq', 'MIT', 'jq is copyright (C) 2012 Stephen Dolan'),
      notice('Oniguruma', 'BSD-2-Clause', 'Copyright (c) 2002-2021 K.Kosako. All rights reserved.'),
      notice(
        'decNumber',
        'ICU',
        'Copyright (c) 1995-2005 International Business Machines Corporation and others\nAll rights reserved.',
      ),
      notice(
        'dtoa.c and g_fmt.c',
        'dtoa',
        'Copyright (c) 1991, 2000, 2001 by Lucent Technologies.\nCopyright (c) 1991, 1996 by Lucent Technologies.',
      ),
      notice(
        'Heimdal',
        'BSD-2-Clause',
        'Portions Copyright (c) 2016 Kungliga Tekniska Högskolan (Royal Institute of Technology, Stockholm, Sweden).\n' +
          'All rights reserved.',
      ),
      notice(
        'strptime of NetBSD',
        'BSD-2-Clause',
        'Copyright (c) 1997, 1998, 2005, 2008 The NetBSD Foundation, Inc. All rights reserved.',
      ),
      ...emscripten,
    ],
  },
  // Its script "build:browser" names the dependencies that stay outside. Most others belong to commands that the build
  // for browsers does not have.
  'just-bash': { versions: ['3.6.0'], packages: ['file-type', 're2js'] },
  lz4js: { credit: 'Copyright (c) John Chadwick' },
  pako: {
    notices: [
      notice(
        'zlib',
        'Zlib',
        '(C) 1995-2013 Jean-loup Gailly and Mark Adler\n(C) 2014-2017 Vitaly Puzrin and Andrey Tupitsin',
      ),
    ],
  },
  re2js: {
    notices: [notice('RE2/J and regexp of Go', 'BSD-3-Clause', 'Copyright 2010 The Go Authors. All rights reserved.')],
  },
};
