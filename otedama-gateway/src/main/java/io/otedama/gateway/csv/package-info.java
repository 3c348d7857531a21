/** CSV files as spreadsheets open and save them, for the HTTP API and the commands. Independent of HTTP. */
@NullMarked
package io.otedama.gateway.csv;

import org.jspecify.annotations.NullMarked;
