/**
 * Working fakes: an in-memory node, a front end without sockets, and a miner that really hashes. For tests of the core
 * and of applications that embed it.
 */
package io.otedama.testkit;
