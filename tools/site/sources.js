// Copies the source files and directories that pages link to into the site, as plain pages.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ROOT, read, trackedFiles } from './repository.js';

export function sourceAddress(file) {
    return `/source/${file}.html`;
}

function escape(text) {
    return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}

function write(site, file, content) {
    const target = path.join(site, sourceAddress(file));
    mkdirSync(path.dirname(target), { recursive: true });
    writeFileSync(target, `<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<meta name="color-scheme" content="light dark">
<title>${escape(path.basename(file))} | Quorate</title>
<body style="margin: 2em; font-family: sans-serif">
<p><a href="/index.html">Quorate</a> / <b>${escape(file)}</b></p>
<pre style="line-height: 1.4">${content}</pre>
`);
}

function isText(file) {
    return existsSync(path.join(ROOT, file)) && !read(file).includes('\0');
}

/** Writes the pages for those addresses that name a source. A missing file gets no page, so its link is found dead. */
export function writeSources(site, addresses) {
    const tracked = trackedFiles();
    for (const address of new Set(addresses)) {
        const name = address.match(/^\/source\/(.+)\.html$/)?.[1];
        const files = tracked.filter((file) => file === name || file.startsWith(`${name}/`)).filter(isText);
        files.forEach((file) => write(site, file, escape(read(file))));
        if (files.length > 0 && files[0] !== name) {
            const link = (file) => `<a href="${escape(sourceAddress(file))}">${escape(path.relative(name, file))}</a>`;
            write(site, name, files.map(link).join('\n'));
        }
    }
}
