// The files of the repository. All names are relative to its root, with forward slashes.
import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';

// The generator runs in .quorate/site.
export const ROOT = path.resolve('../..');
export const SITE = path.join(ROOT, 'target/site');
export const HOME = 'README.md';
/** The page that lists all others. */
export const INDEX = 'docs/README.md';

export function read(file) {
    return readFileSync(path.join(ROOT, file), 'utf8');
}

/** Returns the Markdown files that become pages. */
export function pages() {
    const docs = readdirSync(path.join(ROOT, 'docs'), { recursive: true }).map((file) => `docs/${file}`);
    const others = trackedFiles().filter((file) => !file.startsWith('docs/'));
    return [...others, ...docs].filter((file) => file.endsWith('.md'));
}

/** Returns the address of a page on the site. */
export function addressOf(page) {
    return page === HOME ? '/index.html' : `/${page.replace(/\.md$/, '.html')}`;
}

/** Returns the files that git tracks. Others, such as the keys and data of a local cluster, must stay off the site. */
export function trackedFiles() {
    return execFileSync('git', ['ls-files', '-z'], { cwd: ROOT, encoding: 'utf8' }).split('\0').filter(Boolean);
}

export function version() {
    return read('.mvn/maven.config').match(/-Drevision=(\S+)/)[1];
}
