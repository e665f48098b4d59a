// The default theme, with the fonts of the system, and with diagrams.
import { onContentUpdated } from 'vitepress';
import DefaultTheme from 'vitepress/theme-without-fonts';
import './style.css';

let loading;

function loadMermaid() {
    loading ??= new Promise((resolve, reject) => {
        const script = Object.assign(document.createElement('script'), { src: '/mermaid.js', onerror: reject });
        script.onload = () => {
            // A long note is wider than its box, where the white text of this theme would be invisible.
            const themeVariables = { noteBkgColor: '#fff5c2', noteTextColor: 'black' };
            window.mermaid.initialize({ startOnLoad: false, theme: 'neutral', themeVariables });
            resolve(window.mermaid);
        };
        document.head.append(script);
    });
    return loading;
}

async function drawDiagrams() {
    const querySelector = '.VPDoc .mermaid:not([data-processed])';
    if (document.querySelector(querySelector)) {
        await (await loadMermaid()).run({ querySelector });
        // The diagrams have moved the heading that the address names.
        document.getElementById(decodeURIComponent(location.hash.slice(1)))?.scrollIntoView();
    }
}

export default {
    extends: DefaultTheme,
    setup: () => onContentUpdated(drawDiagrams),
};
