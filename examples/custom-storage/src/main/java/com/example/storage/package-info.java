/** A sample application that runs a pool for the users in its database, and a journal and a backup target in SQL. */
package com.example.storage;
