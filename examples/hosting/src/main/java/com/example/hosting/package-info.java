/** The pool of a hosting company: customers, their commissions and notices, and a mirror of the ledger. */
package com.example.hosting;
