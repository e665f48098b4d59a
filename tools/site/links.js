// Finds and checks the links of the generated pages. VitePress checks neither anchors nor links to other files.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

const ORIGIN = 'http://site.invalid';

/** Returns the links of a page within the site, each with the address of its file and its anchor. */
export function linksOf(site, address) {
    const html = readFileSync(path.join(site, address), 'utf8');
    return [...html.matchAll(/<(?:a|img)\s(?:[^>]*\s)?(?:href|src)="([^"]*)"/g)]
        .map(([, link]) => new URL(link, ORIGIN + address))
        .filter((url) => url.origin === ORIGIN)
        .map((url) => ({
            address: decodeURIComponent(url.pathname).replace(/\/$/, '/index.html'),
            anchor: decodeURIComponent(url.hash.slice(1)),
        }));
}

export function isDead(site, { address, anchor }) {
    const file = path.join(site, address);
    return !existsSync(file) || (anchor !== '' && !readFileSync(file, 'utf8').includes(` id="${anchor}"`));
}
