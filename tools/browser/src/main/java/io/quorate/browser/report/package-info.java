/** Writes reports with tables and charts as single HTML files. The live page uses the same drawing code. */
package io.quorate.browser.report;
