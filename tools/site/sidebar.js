// Derives the sidebar from the table in docs/README.md, so that the navigation has one source.
import path from 'node:path';
import { HOME, INDEX, addressOf } from './repository.js';

const TABLE = `the table in ${INDEX}`;

/** Returns the cells of each row, without the header. */
function rows(index) {
    const lines = index.split('\n').filter((line) => line.startsWith('|'));
    return lines.slice(2).map((line) => line.split(/(?<!\\)\|/).slice(1).map((cell) => cell.trim()));
}

function label(text) {
    return text.replaceAll('`', '').replace(/^.(?![A-Z])/, (first) => first.toUpperCase());
}

/**
 * Returns the groups of the sidebar. The first column names a group, and an empty cell continues it. The second column
 * links to its pages. Throws if one of the pages is in no group.
 */
export function sidebar(index, pages) {
    const groups = [];
    const unlisted = new Set(pages.filter((page) => page !== HOME && page !== INDEX));
    for (const [group, links] of rows(index)) {
        if (group) {
            groups.push({ text: label(group), collapsed: false, items: [] });
        } else if (groups.length === 0) {
            throw new Error(`The first row of ${TABLE} names no group in its first column.`);
        }
        for (const [, text, target, anchor] of links.matchAll(/\[([^\]]+)\]\(([^)#]+)(#[^)]*)?\)/g)) {
            const page = path.posix.join(path.posix.dirname(INDEX), target);
            if (!pages.includes(page)) {
                throw new Error(`${page} is no page of the manual, but ${TABLE} lists it.`);
            }
            unlisted.delete(page);
            groups.at(-1).items.push({ text: label(text), link: addressOf(page) + (anchor ?? '') });
        }
    }
    if (unlisted.size > 0) {
        throw new Error(`These pages are in no group of the sidebar: ${[...unlisted].join(', ')}. `
            + `Link to each one in the second column of ${TABLE}.`);
    }
    return groups;
}
