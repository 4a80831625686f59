; made from 91500b6123e1693f402d5c1d49f607d0bfc1a695a5c6046e6672561659342480
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define noundef i64 @serve(i64 %0, i64 %1) nounwind {
  %3 = inttoptr i64 %0 to ptr
  %4 = shl i64 %1, 3
  %5 = add i64 %0, 56
  %6 = add i64 %4, %5
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %3, align 8
  %9 = load i64, ptr %7, align 8
  %10 = inttoptr i64 %8 to ptr
  %11 = tail call i64 %10(i64 %9, i64 1)
  %12 = add i64 %0, 16
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %108, label %16
16:
  %17 = add i64 %0, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = add i64 %0, 40
  %20 = inttoptr i64 %19 to ptr
  %21 = add i64 %0, 24
  %22 = inttoptr i64 %21 to ptr
  %23 = add i64 %0, 48
  %24 = inttoptr i64 %23 to ptr
  %25 = add i64 %0, 8
  %26 = inttoptr i64 %25 to ptr
  %27 = inttoptr i64 %5 to ptr
  br label %28
28:
  %29 = load i64, ptr %18, align 8
  %30 = load i64, ptr %20, align 8
  %31 = sub i64 %29, %1
  %32 = icmp sgt i64 %31, 0
  %33 = icmp eq i64 %30, 0
  br i1 %33, label %108, label %34
34:
  %35 = icmp sgt i64 %30, 0
  %36 = xor i1 %32, %35
  br i1 %36, label %105, label %37
37:
  %38 = srem i64 %31, %30
  %39 = sub nsw i64 0, %38
  %40 = select i1 %32, i64 %38, i64 %39
  %41 = icmp sgt i64 %40, 0
  %42 = sdiv i64 %31, %30
  %43 = zext i1 %41 to i64
  %44 = add i64 %42, %43
  %45 = icmp sgt i64 %44, 0
  br i1 %45, label %46, label %105
46:
  %47 = phi i64 [ %49, %46 ], [ %44, %37 ]
  %48 = phi i64 [ %50, %46 ], [ %1, %37 ]
  %49 = add nsw i64 %47, -1
  %50 = add i64 %48, %30
  %51 = mul nsw i64 %48, 96
  %52 = load i64, ptr %22, align 8
  %53 = add nsw i64 %52, %51
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %53, 8
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = add i64 %53, 16
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add i64 %53, 24
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add i64 %53, 32
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = add i64 %53, 40
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %53, 48
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = add i64 %53, 56
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %53, 64
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = add i64 %53, 72
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = add i64 %53, 80
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add i64 %53, 88
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = load i64, ptr %13, align 8
  %90 = inttoptr i64 %89 to ptr
  %91 = tail call i64 %90(i64 %55, i64 %58, i64 %61, i64 %64, i64 %67, i64 %70, i64 %73, i64 %76, i64 %79, i64 %82, i64 %85, i64 %88)
  store i64 %91, ptr %54, align 8
  %92 = icmp samesign ugt i64 %47, 1
  br i1 %92, label %46, label %105
93:
  %94 = load i64, ptr %26, align 8
  %95 = load i64, ptr %27, align 8
  %96 = inttoptr i64 %94 to ptr
  %97 = tail call i64 %96(i64 %95)
  br label %98
98:
  %99 = load i64, ptr %3, align 8
  %100 = load i64, ptr %7, align 8
  %101 = inttoptr i64 %99 to ptr
  %102 = tail call i64 %101(i64 %100, i64 1)
  %103 = load i64, ptr %13, align 8
  %104 = icmp eq i64 %103, 0
  br i1 %104, label %108, label %28
105:
  %106 = atomicrmw add ptr %24, i64 -1 acq_rel, align 8
  %107 = icmp eq i64 %106, 1
  br i1 %107, label %93, label %98
108:
  ret i64 0
}
define noundef i64 @run(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add nsw i64 %4, -1
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  store i64 %5, ptr %7, align 8
  %8 = load i64, ptr %3, align 8
  %9 = add i64 %8, -1
  %10 = icmp slt i64 %9, 1
  br i1 %10, label %28, label %11
11:
  %12 = add i64 %0, 8
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %0, 56
  br label %15
15:
  %16 = phi i64 [ 1, %11 ], [ %17, %15 ]
  %17 = add nuw i64 %16, 1
  %18 = shl i64 %16, 3
  %19 = load i64, ptr %13, align 8
  %20 = add i64 %14, %18
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = inttoptr i64 %19 to ptr
  %24 = tail call i64 %23(i64 %22)
  %25 = icmp eq i64 %17, %8
  br i1 %25, label %26, label %15
26:
  %27 = load i64, ptr %3, align 8
  br label %28
28:
  %29 = phi i64 [ %27, %26 ], [ %8, %1 ]
  %30 = add i64 %0, 32
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp sgt i64 %32, 0
  %34 = icmp eq i64 %29, 0
  br i1 %34, label %112, label %35
35:
  %36 = icmp sgt i64 %29, 0
  %37 = xor i1 %36, %33
  br i1 %37, label %109, label %38
38:
  %39 = srem i64 %32, %29
  %40 = sub nsw i64 0, %39
  %41 = select i1 %33, i64 %39, i64 %40
  %42 = icmp sgt i64 %41, 0
  %43 = sdiv i64 %32, %29
  %44 = zext i1 %42 to i64
  %45 = add i64 %43, %44
  %46 = icmp sgt i64 %45, 0
  br i1 %46, label %47, label %109
47:
  %48 = add i64 %0, 24
  %49 = inttoptr i64 %48 to ptr
  %50 = add i64 %0, 16
  %51 = inttoptr i64 %50 to ptr
  br label %52
52:
  %53 = phi i64 [ %45, %47 ], [ %55, %52 ]
  %54 = phi i64 [ 0, %47 ], [ %56, %52 ]
  %55 = add nsw i64 %53, -1
  %56 = add i64 %54, %29
  %57 = mul nsw i64 %54, 96
  %58 = load i64, ptr %49, align 8
  %59 = add nsw i64 %58, %57
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add i64 %59, 8
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add i64 %59, 16
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = add i64 %59, 24
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %59, 32
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = add i64 %59, 40
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %59, 48
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = add i64 %59, 56
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = add i64 %59, 64
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add i64 %59, 72
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = add i64 %59, 80
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = add i64 %59, 88
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = load i64, ptr %51, align 8
  %96 = inttoptr i64 %95 to ptr
  %97 = tail call i64 %96(i64 %61, i64 %64, i64 %67, i64 %70, i64 %73, i64 %76, i64 %79, i64 %82, i64 %85, i64 %88, i64 %91, i64 %94)
  store i64 %97, ptr %60, align 8
  %98 = icmp samesign ugt i64 %53, 1
  br i1 %98, label %52, label %107
99:
  %100 = inttoptr i64 %0 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = add i64 %0, 56
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = inttoptr i64 %101 to ptr
  %106 = tail call i64 %105(i64 %104, i64 1)
  br label %112
107:
  %108 = load i64, ptr %3, align 8
  br label %109
109:
  %110 = phi i64 [ %108, %107 ], [ %29, %38 ], [ %29, %35 ]
  %111 = icmp sgt i64 %110, 1
  br i1 %111, label %99, label %112
112:
  ret i64 0
}
define noundef i64 @wake(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add nsw i64 %4, -1
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  store i64 %5, ptr %7, align 8
  %8 = load i64, ptr %3, align 8
  %9 = add i64 %8, -1
  %10 = icmp slt i64 %9, 1
  br i1 %10, label %26, label %11
11:
  %12 = add i64 %0, 8
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %0, 56
  br label %15
15:
  %16 = phi i64 [ 1, %11 ], [ %17, %15 ]
  %17 = add nuw i64 %16, 1
  %18 = shl i64 %16, 3
  %19 = load i64, ptr %13, align 8
  %20 = add i64 %14, %18
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = inttoptr i64 %19 to ptr
  %24 = tail call i64 %23(i64 %22)
  %25 = icmp eq i64 %17, %8
  br i1 %25, label %26, label %15
26:
  ret i64 0
}
