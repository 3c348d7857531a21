/** Plug-ins by which a business joins the runnable pool to its own systems. */
package com.example.integrator;
