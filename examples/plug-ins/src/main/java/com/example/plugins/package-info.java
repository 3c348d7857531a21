/** Example plug-ins that integrate the runnable pool with a company's own systems. */
package com.example.plugins;
