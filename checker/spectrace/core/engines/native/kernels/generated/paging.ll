; made from 4ceb1985231ca5ceb8a754f8c393386efe0b4e6b690d174db4ed34f76149661b
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define internal fastcc void @add_extent_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %2, -65536
  %5 = add nsw i64 %4, 65536
  %6 = add i64 %1, 80
  %7 = inttoptr i64 %6 to ptr
  %8 = add nsw i64 %1, 128
  %9 = add i64 %1, 120
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = shl nsw i64 %11, 4
  %13 = add nsw i64 %12, %8
  %14 = load i64, ptr %7, align 8
  %15 = icmp sgt i64 %11, 0
  br i1 %15, label %16, label %29
16:
  %17 = phi i64 [ %27, %23 ], [ %14, %3 ]
  %18 = phi i64 [ %26, %23 ], [ %8, %3 ]
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = sub nsw i64 %20, %17
  %22 = icmp slt i64 %21, %5
  br i1 %22, label %23, label %29
23:
  %24 = add i64 %18, 8
  %25 = inttoptr i64 %24 to ptr
  %26 = add nsw i64 %18, 16
  %27 = load i64, ptr %25, align 8
  %28 = icmp slt i64 %26, %13
  br i1 %28, label %16, label %29
29:
  %30 = phi i64 [ %8, %3 ], [ %26, %23 ], [ %18, %16 ]
  %31 = phi i64 [ %14, %3 ], [ %27, %23 ], [ %17, %16 ]
  %32 = sub nsw i64 %31, %14
  %33 = icmp sgt i64 %2, -1
  br i1 %33, label %34, label %57
34:
  %35 = add i64 %1, 104
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = add i64 %1, 88
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = sub nsw i64 %40, %31
  %42 = tail call i64 @llvm.smin.i64(i64 %41, i64 %37)
  %43 = icmp sgt i64 %5, %42
  br i1 %43, label %57, label %44
44:
  %45 = add i64 %1, 48
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %1, 72
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = inttoptr i64 %47 to ptr
  %52 = tail call i64 %51(i64 %50, i64 0, i64 %32, i64 %5)
  %53 = and i64 %52, 4294967295
  %54 = icmp eq i64 %53, 0
  br i1 %54, label %60, label %57
55:
  %56 = phi i64 [ %31, %60 ], [ 0, %57 ]
  store i64 %56, ptr %0, align 8
  ret void
57:
  %58 = add i64 %1, 112
  %59 = inttoptr i64 %58 to ptr
  store i64 1, ptr %59, align 8
  br label %55
60:
  %61 = add i64 %1, 32
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = load i64, ptr %10, align 8
  %65 = shl nsw i64 %64, 4
  %66 = add nsw i64 %30, 16
  %67 = sub i64 %8, %30
  %68 = add i64 %67, %65
  %69 = inttoptr i64 %63 to ptr
  %70 = tail call i64 %69(i64 %66, i64 %30, i64 %68)
  %71 = inttoptr i64 %30 to ptr
  store i64 %31, ptr %71, align 8
  %72 = add nsw i64 %31, %5
  %73 = add i64 %30, 8
  %74 = inttoptr i64 %73 to ptr
  store i64 %72, ptr %74, align 8
  %75 = load i64, ptr %10, align 8
  %76 = add nsw i64 %75, 1
  store i64 %76, ptr %10, align 8
  %77 = load i64, ptr %36, align 8
  %78 = sub nsw i64 %77, %5
  store i64 %78, ptr %36, align 8
  br label %55
}
define i64 @allocate(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = add i64 %0, 96
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = icmp slt i64 %1, %6
  br i1 %7, label %26, label %8
8:
  %9 = add i64 %0, 120
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = icmp slt i64 %11, 16384
  br i1 %12, label %13, label %26
13:
  %14 = add i64 %0, 56
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = inttoptr i64 %16 to ptr
  %18 = tail call i64 %17(i64 0)
  %19 = and i64 %18, 4294967295
  %20 = add i64 %0, 64
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %19, %22
  br i1 %23, label %24, label %26
24:
  store i64 0, ptr %3, align 8
  call fastcc void @add_extent_0(ptr %3, i64 %0, i64 %1)
  %25 = load i64, ptr %3, align 8
  br label %31
26:
  %27 = inttoptr i64 %0 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = inttoptr i64 %28 to ptr
  %30 = tail call i64 %29(i64 %1)
  br label %31
31:
  %32 = phi i64 [ %30, %26 ], [ %25, %24 ]
  ret i64 %32
}
define i64 @allocate_zeroed(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = mul nsw i64 %2, %1
  %6 = add i64 %0, 96
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = icmp slt i64 %5, %8
  br i1 %9, label %28, label %10
10:
  %11 = add i64 %0, 120
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp slt i64 %13, 16384
  br i1 %14, label %15, label %28
15:
  %16 = add i64 %0, 56
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = inttoptr i64 %18 to ptr
  %20 = tail call i64 %19(i64 0)
  %21 = and i64 %20, 4294967295
  %22 = add i64 %0, 64
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %21, %24
  br i1 %25, label %26, label %28
26:
  store i64 0, ptr %4, align 8
  call fastcc void @add_extent_0(ptr %4, i64 %0, i64 %5)
  %27 = load i64, ptr %4, align 8
  br label %34
28:
  %29 = add i64 %0, 8
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = inttoptr i64 %31 to ptr
  %33 = tail call i64 %32(i64 %1, i64 %2)
  br label %34
34:
  %35 = phi i64 [ %33, %28 ], [ %27, %26 ]
  ret i64 %35
}
define i64 @reallocate(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 80
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = icmp sgt i64 %6, %1
  br i1 %7, label %32, label %8
8:
  %9 = add i64 %0, 88
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = icmp slt i64 %1, %11
  br i1 %12, label %13, label %32
13:
  %14 = add nsw i64 %0, 128
  %15 = add i64 %0, 120
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = tail call i64 @llvm.smax.i64(i64 %17, i64 0)
  %19 = and i64 %18, 1152921504606846975
  br label %20
20:
  %21 = phi i64 [ %14, %13 ], [ %26, %24 ]
  %22 = phi i64 [ %19, %13 ], [ %25, %24 ]
  %23 = icmp sgt i64 %22, 0
  br i1 %23, label %24, label %32
24:
  %25 = add nsw i64 %22, -1
  %26 = add i64 %21, 16
  %27 = inttoptr i64 %21 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = icmp eq i64 %28, %1
  br i1 %29, label %30, label %20
30:
  %31 = icmp eq i64 %21, 0
  br i1 %31, label %32, label %38
32:
  %33 = add i64 %0, 16
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = inttoptr i64 %35 to ptr
  %37 = tail call i64 %36(i64 %1, i64 %2)
  br label %90
38:
  %39 = inttoptr i64 %0 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = inttoptr i64 %40 to ptr
  %42 = tail call i64 %41(i64 %2)
  %43 = icmp eq i64 %42, 0
  br i1 %43, label %90, label %44
44:
  %45 = add i64 %0, 32
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %21, 8
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = sub nsw i64 %50, %1
  %52 = tail call i64 @llvm.smin.i64(i64 %51, i64 %2)
  %53 = inttoptr i64 %47 to ptr
  %54 = tail call i64 %53(i64 %42, i64 %1, i64 %52)
  %55 = load i64, ptr %27, align 8
  %56 = load i64, ptr %49, align 8
  %57 = sub nsw i64 %56, %55
  %58 = add i64 %0, 56
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = inttoptr i64 %60 to ptr
  %62 = tail call i64 %61(i64 0)
  %63 = and i64 %62, 4294967295
  %64 = add i64 %0, 64
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = icmp eq i64 %63, %66
  br i1 %67, label %68, label %90
68:
  %69 = add i64 %0, 40
  %70 = inttoptr i64 %69 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = inttoptr i64 %71 to ptr
  %73 = tail call i64 %72(i64 %55, i64 %57, i64 9)
  %74 = and i64 %73, 4294967295
  %75 = icmp eq i64 %74, 0
  br i1 %75, label %76, label %90
76:
  %77 = load i64, ptr %16, align 8
  %78 = add nsw i64 %77, -1
  store i64 %78, ptr %16, align 8
  %79 = add i64 %0, 104
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add nsw i64 %81, %57
  store i64 %82, ptr %80, align 8
  %83 = load i64, ptr %46, align 8
  %84 = load i64, ptr %16, align 8
  %85 = shl nsw i64 %84, 4
  %86 = sub i64 %14, %21
  %87 = add i64 %86, %85
  %88 = inttoptr i64 %83 to ptr
  %89 = tail call i64 %88(i64 %21, i64 %26, i64 %87)
  br label %90
90:
  %91 = phi i64 [ %37, %32 ], [ 0, %38 ], [ %42, %44 ], [ %42, %68 ], [ %42, %76 ]
  ret i64 %91
}
define noundef i64 @deallocate(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 80
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = icmp sgt i64 %6, %1
  br i1 %7, label %71, label %8
8:
  %9 = add i64 %0, 88
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = icmp slt i64 %1, %11
  br i1 %12, label %13, label %71
13:
  %14 = add nsw i64 %0, 128
  %15 = add i64 %0, 120
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = tail call i64 @llvm.smax.i64(i64 %17, i64 0)
  %19 = and i64 %18, 1152921504606846975
  br label %20
20:
  %21 = phi i64 [ %14, %13 ], [ %26, %24 ]
  %22 = phi i64 [ %19, %13 ], [ %25, %24 ]
  %23 = icmp sgt i64 %22, 0
  br i1 %23, label %24, label %71
24:
  %25 = add nsw i64 %22, -1
  %26 = add i64 %21, 16
  %27 = inttoptr i64 %21 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = icmp eq i64 %28, %1
  br i1 %29, label %30, label %20
30:
  %31 = icmp eq i64 %21, 0
  br i1 %31, label %71, label %32
32:
  %33 = add i64 %21, 8
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = sub nsw i64 %35, %1
  %37 = add i64 %0, 56
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = inttoptr i64 %39 to ptr
  %41 = tail call i64 %40(i64 0)
  %42 = and i64 %41, 4294967295
  %43 = add i64 %0, 64
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = icmp eq i64 %42, %45
  br i1 %46, label %47, label %77
47:
  %48 = add i64 %0, 40
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = inttoptr i64 %50 to ptr
  %52 = tail call i64 %51(i64 %1, i64 %36, i64 9)
  %53 = and i64 %52, 4294967295
  %54 = icmp eq i64 %53, 0
  br i1 %54, label %55, label %77
55:
  %56 = load i64, ptr %16, align 8
  %57 = add nsw i64 %56, -1
  store i64 %57, ptr %16, align 8
  %58 = add i64 %0, 104
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = add nsw i64 %60, %36
  store i64 %61, ptr %59, align 8
  %62 = add i64 %0, 32
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = load i64, ptr %16, align 8
  %66 = shl nsw i64 %65, 4
  %67 = sub i64 %14, %21
  %68 = add i64 %67, %66
  %69 = inttoptr i64 %64 to ptr
  %70 = tail call i64 %69(i64 %21, i64 %26, i64 %68)
  br label %77
71:
  %72 = add i64 %0, 24
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = inttoptr i64 %74 to ptr
  %76 = tail call i64 %75(i64 %1)
  br label %77
77:
  ret i64 0
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
