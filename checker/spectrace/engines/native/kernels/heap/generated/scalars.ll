; made from e9a478fa2d6216b012cafb1e7dad0c045e5b8d518d7023154e17a692af5013f0
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [4 x i64] [i64 297750249798, i64 1163219540, i64 435728179558, i64 1702195828], align 8
@1 = private constant [6 x i64] [i64 34, i64 92, i64 110, i64 116, i64 114, i64 102], align 8
@2 = private constant [6 x i64] [i64 34, i64 92, i64 10, i64 9, i64 13, i64 12], align 8
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = shl i64 %3, 32
  %6 = xor i64 %5, -7046029254386353131
  %7 = icmp sgt i64 %3, 3
  br i1 %7, label %8, label %31
8:
  %9 = add i64 %2, 8
  br label %10
10:
  %11 = phi i64 [ %27, %10 ], [ %6, %8 ]
  %12 = phi i64 [ %28, %10 ], [ 0, %8 ]
  %13 = shl i64 %12, 2
  %14 = add i64 %13, %2
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 4
  %17 = xor i64 %16, -6884282663029611473
  %18 = add i64 %9, %13
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 4
  %21 = xor i64 %20, %11
  %22 = zext i64 %17 to i128
  %23 = zext i64 %21 to i128
  %24 = mul nuw i128 %23, %22
  %25 = lshr i128 %24, 64
  %26 = xor i128 %25, %24
  %27 = trunc i128 %26 to i64
  %28 = add nuw nsw i64 %12, 4
  %29 = add nuw nsw i64 %12, 8
  %30 = icmp sgt i64 %29, %3
  br i1 %30, label %31, label %10
31:
  %32 = phi i64 [ %6, %4 ], [ %27, %10 ]
  %33 = phi i64 [ 0, %4 ], [ %28, %10 ]
  %34 = icmp slt i64 %33, %3
  br i1 %34, label %35, label %143
35:
  %36 = phi i64 [ %48, %35 ], [ %32, %31 ]
  %37 = phi i64 [ %49, %35 ], [ %33, %31 ]
  %38 = shl i64 %37, 2
  %39 = add i64 %38, %2
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = xor i64 %36, %42
  %44 = zext i64 %43 to i128
  %45 = mul nuw i128 %44, 15485907386658061715
  %46 = lshr i128 %45, 64
  %47 = xor i128 %46, %45
  %48 = trunc i128 %47 to i64
  %49 = add nuw nsw i64 %37, 1
  %50 = icmp eq i64 %49, %3
  br i1 %50, label %143, label %35
51:
  %52 = phi i64 [ %150, %143 ], [ %142, %138 ]
  %53 = phi i64 [ %154, %143 ], [ %141, %138 ]
  %54 = inttoptr i64 %53 to ptr
  %55 = load atomic i64, ptr %54 acquire, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %57, label %100
57:
  %58 = cmpxchg ptr %156, i64 0, i64 1 acq_rel acquire, align 8
  %59 = extractvalue { i64, i1 } %58, 1
  br i1 %59, label %63, label %60
60:
  %61 = cmpxchg ptr %156, i64 0, i64 1 acq_rel acquire, align 8
  %62 = extractvalue { i64, i1 } %61, 1
  br i1 %62, label %63, label %60
63:
  %64 = load i64, ptr %158, align 8
  %65 = load i64, ptr %159, align 8
  %66 = add nsw i64 %64, %162
  %67 = load i64, ptr %164, align 8
  %68 = icmp sgt i64 %66, %67
  br i1 %68, label %89, label %69
69:
  %70 = load i64, ptr %166, align 8
  %71 = icmp slt i64 %65, %70
  br i1 %71, label %72, label %89
72:
  %73 = load i64, ptr %54, align 8
  %74 = icmp eq i64 %73, 0
  br i1 %74, label %75, label %89
75:
  %76 = trunc i64 %65 to i32
  %77 = add i64 %64, 32
  %78 = inttoptr i64 %77 to ptr
  store i32 %76, ptr %78, align 4
  %79 = add i64 %64, 36
  %80 = inttoptr i64 %79 to ptr
  store i32 %167, ptr %80, align 4
  br i1 %168, label %83, label %81
81:
  %82 = add i64 %64, 40
  br label %90
83:
  %84 = xor i64 %65, -1
  %85 = shl i64 %84, 3
  %86 = add i64 %85, %1
  %87 = inttoptr i64 %86 to ptr
  store i64 %64, ptr %87, align 8
  store i64 %66, ptr %158, align 8
  %88 = add nsw i64 %65, 1
  store atomic i64 %88, ptr %159 release, align 8
  store atomic i64 %64, ptr %54 release, align 8
  br label %89
89:
  store atomic i64 0, ptr %156 release, align 8
  br label %100
90:
  %91 = phi i64 [ 0, %81 ], [ %92, %90 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = shl i64 %91, 2
  %94 = add i64 %93, %2
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = add i64 %82, %93
  %98 = inttoptr i64 %97 to ptr
  store i32 %96, ptr %98, align 4
  %99 = icmp eq i64 %3, %92
  br i1 %99, label %83, label %90
100:
  %101 = load atomic i64, ptr %54 acquire, align 8
  %102 = icmp eq i64 %101, 0
  br i1 %102, label %103, label %105
103:
  %104 = phi i64 [ %137, %133 ], [ -1, %100 ]
  store i64 %104, ptr %0, align 8
  ret void
105:
  %106 = add i64 %101, 36
  %107 = inttoptr i64 %106 to ptr
  %108 = load i32, ptr %107, align 4
  %109 = zext i32 %108 to i64
  %110 = icmp eq i64 %3, %109
  br i1 %110, label %111, label %138
111:
  %112 = add nsw i64 %101, 40
  br label %113
113:
  %114 = phi i64 [ 0, %111 ], [ %131, %130 ]
  %115 = shl nsw i64 %114, 2
  %116 = add nsw i64 %112, %115
  %117 = add nsw i64 %115, %2
  %118 = inttoptr i64 %116 to ptr
  %119 = load <8 x i32>, ptr %118, align 4
  %120 = inttoptr i64 %117 to ptr
  %121 = load <8 x i32>, ptr %120, align 4
  %122 = icmp ne <8 x i32> %119, %121
  %123 = bitcast <8 x i1> %122 to i8
  %124 = icmp eq i8 %123, 0
  br i1 %124, label %130, label %125
125:
  %126 = tail call i8 @llvm.cttz.i8(i8 %123, i1 true)
  %127 = zext nneg i8 %126 to i64
  %128 = or disjoint i64 %114, %127
  %129 = icmp slt i64 %128, %3
  br i1 %129, label %138, label %133
130:
  %131 = add nuw nsw i64 %114, 8
  %132 = icmp slt i64 %131, %3
  br i1 %132, label %113, label %133
133:
  %134 = add i64 %101, 32
  %135 = inttoptr i64 %134 to ptr
  %136 = load i32, ptr %135, align 4
  %137 = zext i32 %136 to i64
  br label %103
138:
  %139 = shl nuw nsw i64 %52, 3
  %140 = and i64 %139, 24
  %141 = add nsw i64 %101, %140
  %142 = lshr i64 %52, 2
  br label %51
143:
  %144 = phi i64 [ %32, %31 ], [ %48, %35 ]
  %145 = zext i64 %144 to i128
  %146 = mul nuw i128 %145, 15485907386658061715
  %147 = lshr i128 %146, 64
  %148 = xor i128 %147, %146
  %149 = trunc i128 %148 to i64
  %150 = and i64 %149, 4294967295
  %151 = lshr i64 %149, 13
  %152 = and i64 %151, 524280
  %153 = add i64 %1, 64
  %154 = add i64 %153, %152
  %155 = add i64 %1, 32
  %156 = inttoptr i64 %155 to ptr
  %157 = add i64 %1, 8
  %158 = inttoptr i64 %157 to ptr
  %159 = inttoptr i64 %1 to ptr
  %160 = shl i64 %3, 2
  %161 = add i64 %160, 47
  %162 = and i64 %161, -8
  %163 = add i64 %1, 16
  %164 = inttoptr i64 %163 to ptr
  %165 = add i64 %1, 24
  %166 = inttoptr i64 %165 to ptr
  %167 = trunc i64 %3 to i32
  %168 = icmp slt i64 %3, 1
  br label %51
}
define i64 @rank_atom(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @3(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @calculate_any(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = and i64 %2, 1
  %7 = icmp ne i64 %6, 0
  %8 = and i64 %2, 255
  %9 = icmp eq i64 %8, 10
  %10 = or i1 %7, %9
  br i1 %10, label %11, label %17
11:
  %12 = and i64 %3, 1
  %13 = icmp ne i64 %12, 0
  %14 = and i64 %3, 255
  %15 = icmp eq i64 %14, 10
  %16 = or i1 %13, %15
  br i1 %16, label %22, label %17
17:
  %18 = add i64 %0, 40
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = or i64 %20, 1
  store i64 %21, ptr %19, align 8
  br label %205
22:
  br i1 %7, label %23, label %26
23:
  %24 = shl i64 %2, 32
  %25 = ashr i64 %24, 33
  br label %156
26:
  %27 = ashr i64 %2, 32
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %29, label %156
29:
  %30 = add i64 %0, 32
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = add i64 %32, 200
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = lshr i64 %2, 8
  %37 = xor i64 %36, -1
  %38 = shl nsw i64 %37, 3
  %39 = add i64 %35, %38
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add nsw i64 %41, 40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  %45 = sext i32 %44 to i64
  br label %156
46:
  %47 = sub nsw i64 %157, %182
  br label %205
48:
  %49 = add nsw i64 %182, %157
  br label %104
50:
  %51 = sub nsw i64 %157, %182
  br label %104
52:
  %53 = mul nsw i64 %182, %157
  br label %104
54:
  %55 = icmp eq i64 %183, 3
  %56 = icmp sgt i64 %182, 0
  %57 = select i1 %55, i1 %56, i1 false
  br i1 %57, label %74, label %58
58:
  %59 = icmp eq i64 %183, 4
  %60 = select i1 %59, i1 %56, i1 false
  br i1 %60, label %83, label %61
61:
  switch i64 %183, label %184 [
    i64 5, label %62
    i64 6, label %64
    i64 7, label %66
    i64 8, label %68
  ]
62:
  %63 = and i64 %182, %157
  br label %104
64:
  %65 = or i64 %182, %157
  br label %104
66:
  %67 = xor i64 %182, %157
  br label %104
68:
  %69 = and i64 %157, 4294967295
  %70 = and i64 %182, 31
  %71 = lshr i64 %69, %70
  %72 = shl nuw i64 %71, 32
  %73 = ashr exact i64 %72, 32
  br label %104
74:
  %75 = trunc nsw i64 %157 to i32
  %76 = trunc nuw nsw i64 %182 to i32
  %77 = sdiv i32 %75, %76
  %78 = sext i32 %77 to i64
  %79 = srem i32 %75, %76
  %80 = ashr i32 %79, 31
  %81 = sext i32 %80 to i64
  %82 = add nsw i64 %81, %78
  br label %104
83:
  %84 = trunc nsw i64 %157 to i32
  %85 = trunc nuw nsw i64 %182 to i32
  %86 = srem i32 %84, %85
  %87 = sext i32 %86 to i64
  %88 = xor i64 %182, %87
  %89 = icmp slt i64 %88, 0
  %90 = select i1 %89, i64 %182, i64 0
  %91 = add nsw i64 %90, %87
  br label %104
92:
  %93 = icmp ne i64 %183, 9
  %94 = select i1 %93, i1 true, i1 %185
  %95 = or i64 %182, %157
  %96 = icmp eq i64 %95, 0
  %97 = select i1 %94, i1 true, i1 %96
  br i1 %97, label %109, label %98
98:
  %99 = icmp eq i64 %182, 0
  br i1 %99, label %114, label %100
100:
  %101 = and i64 %182, 1
  %102 = or disjoint i64 %101, 32
  %103 = tail call i64 @llvm.umin.i64(i64 %102, i64 %182)
  br label %196
104:
  %105 = phi i64 [ %195, %187 ], [ %73, %68 ], [ %49, %48 ], [ %51, %50 ], [ %53, %52 ], [ %82, %74 ], [ %91, %83 ], [ %63, %62 ], [ %65, %64 ], [ %67, %66 ], [ %203, %196 ]
  %106 = trunc nsw i64 %105 to i32
  %107 = add i64 %105, 2147483648
  %108 = icmp ult i64 %107, 4294967296
  br i1 %108, label %114, label %109
109:
  %110 = add i64 %0, 40
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = or i64 %112, 1
  store i64 %113, ptr %111, align 8
  br label %205
114:
  %115 = phi i32 [ %106, %104 ], [ 1, %98 ]
  %116 = phi i64 [ %105, %104 ], [ 1, %98 ]
  %117 = and i64 %1, 16
  %118 = icmp ne i64 %117, 0
  %119 = tail call i64 @llvm.abs.i64(i64 %116, i1 true)
  %120 = icmp samesign ugt i64 %119, 1073741823
  %121 = select i1 %118, i1 %120, i1 false
  br i1 %121, label %122, label %125
122:
  %123 = shl nsw i64 %116, 32
  %124 = or disjoint i64 %123, 10
  br label %205
125:
  %126 = add nsw i64 %116, 1073741824
  %127 = icmp ult i64 %126, 2147483648
  br i1 %127, label %128, label %132
128:
  %129 = shl nsw i64 %116, 1
  %130 = and i64 %129, 4294967294
  %131 = or disjoint i64 %130, 1
  br label %205
132:
  %133 = add i64 %0, 48
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = inttoptr i64 %135 to ptr
  store i32 %115, ptr %136, align 4
  store i64 %135, ptr %134, align 8
  %137 = add i64 %0, 40
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = icmp eq i64 %139, 0
  br i1 %140, label %141, label %205
141:
  %142 = add i64 %0, 32
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = add i64 %144, 200
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @3(ptr %5, i64 %147, i64 %135, i64 1)
  %148 = load i64, ptr %5, align 8
  %149 = icmp sgt i64 %148, -1
  br i1 %149, label %150, label %153
150:
  %151 = shl i64 %148, 8
  %152 = or disjoint i64 %151, 10
  br label %205
153:
  %154 = load i64, ptr %138, align 8
  %155 = or i64 %154, 1
  store i64 %155, ptr %138, align 8
  br label %205
156:
  %157 = phi i64 [ %25, %23 ], [ %45, %29 ], [ %27, %26 ]
  br i1 %13, label %158, label %161
158:
  %159 = shl i64 %3, 32
  %160 = ashr i64 %159, 33
  br label %181
161:
  %162 = ashr i64 %3, 32
  %163 = icmp eq i64 %162, 0
  br i1 %163, label %164, label %181
164:
  %165 = add i64 %0, 32
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = add i64 %167, 200
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = lshr i64 %3, 8
  %172 = xor i64 %171, -1
  %173 = shl nsw i64 %172, 3
  %174 = add i64 %170, %173
  %175 = inttoptr i64 %174 to ptr
  %176 = load i64, ptr %175, align 8
  %177 = add nsw i64 %176, 40
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = sext i32 %179 to i64
  br label %181
181:
  %182 = phi i64 [ %160, %158 ], [ %180, %164 ], [ %162, %161 ]
  %183 = and i64 %1, -17
  switch i64 %183, label %54 [
    i64 10, label %46
    i64 0, label %48
    i64 1, label %50
    i64 2, label %52
  ]
184:
  %185 = icmp slt i64 %182, 0
  %186 = select i1 %55, i1 %185, i1 false
  br i1 %186, label %187, label %92
187:
  %188 = sdiv i64 %157, %182
  %189 = srem i64 %157, %182
  %190 = xor i64 %189, %182
  %191 = icmp slt i64 %190, 0
  %192 = icmp ne i64 %189, 0
  %193 = and i1 %192, %191
  %194 = sext i1 %193 to i64
  %195 = add nsw i64 %188, %194
  br label %104
196:
  %197 = phi i64 [ %203, %196 ], [ 1, %100 ]
  %198 = phi i64 [ %199, %196 ], [ %103, %100 ]
  %199 = add nsw i64 %198, -1
  %200 = tail call i64 @llvm.abs.i64(i64 %197, i1 false)
  %201 = icmp slt i64 %200, 2147483649
  %202 = select i1 %201, i64 %157, i64 1
  %203 = mul nsw i64 %202, %197
  %204 = icmp samesign ugt i64 %198, 1
  br i1 %204, label %196, label %104
205:
  %206 = phi i64 [ %47, %46 ], [ 0, %109 ], [ 0, %17 ], [ %124, %122 ], [ %131, %128 ], [ 0, %132 ], [ %152, %150 ], [ 0, %153 ]
  ret i64 %206
}
define internal fastcc i32 @4(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca ptr, align 8
  %7 = alloca ptr, align 8
  %8 = alloca ptr, align 8
  %9 = alloca ptr, align 8
  store ptr null, ptr %9, align 8
  %10 = alloca ptr, align 8
  %11 = alloca ptr, align 8
  store ptr null, ptr %11, align 8
  %12 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %13 = ptrtoint ptr %12 to i64
  %14 = add i64 %2, 128
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp sgt i64 %16, %13
  br i1 %17, label %26, label %18
18:
  %19 = add i64 %2, 48
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %2, 120
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp sgt i64 %21, %24
  br i1 %25, label %26, label %31
26:
  %27 = add i64 %2, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = or i64 %29, 1
  store i64 %30, ptr %28, align 8
  store ptr null, ptr %0, align 8
  br label %311
31:
  %32 = and i64 %3, 1
  %33 = icmp ne i64 %32, 0
  %34 = and i64 %3, 255
  %35 = icmp eq i64 %34, 10
  %36 = or i1 %33, %35
  br i1 %36, label %37, label %61
37:
  br i1 %33, label %38, label %41
38:
  %39 = shl i64 %3, 32
  %40 = ashr i64 %39, 33
  br label %313
41:
  %42 = ashr i64 %3, 32
  %43 = icmp eq i64 %42, 0
  br i1 %43, label %44, label %313
44:
  %45 = add i64 %2, 32
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %47, 200
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = lshr i64 %3, 8
  %52 = xor i64 %51, -1
  %53 = shl nsw i64 %52, 3
  %54 = add i64 %50, %53
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add nsw i64 %56, 40
  %58 = inttoptr i64 %57 to ptr
  %59 = load i32, ptr %58, align 4
  %60 = sext i32 %59 to i64
  br label %313
61:
  %62 = and i64 %3, 2
  %63 = icmp eq i64 %62, 0
  %64 = select i1 %63, i64 4, i64 254
  %65 = and i64 %64, %3
  %66 = icmp eq i64 %65, 2
  br i1 %66, label %67, label %74
67:
  %68 = icmp eq i64 %3, 258
  %69 = zext i1 %68 to i64
  %70 = shl nuw nsw i64 %4, 4
  %71 = getelementptr inbounds nuw i8, ptr @0, i64 %70
  %72 = getelementptr inbounds nuw i64, ptr %71, i64 %69
  %73 = load i64, ptr %72, align 8
  br label %348
74:
  br i1 %63, label %99, label %75
75:
  %76 = icmp eq i64 %34, 6
  %77 = zext i1 %76 to i64
  %78 = or i64 %4, %77
  %79 = mul nuw nsw i64 %78, 34
  %80 = add i64 %2, 32
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = add i64 %82, 208
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = ashr i64 %3, 8
  %87 = xor i64 %86, -1
  %88 = shl nsw i64 %87, 3
  %89 = add i64 %85, %88
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = add i64 %91, 36
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = zext i32 %94 to i64
  %96 = add nsw i64 %91, 40
  %97 = call fastcc i32 @5(ptr %6, i64 %2, i64 %96, i64 %95, i64 %79)
  %98 = icmp eq i32 %97, 0
  br i1 %98, label %359, label %358
99:
  %100 = icmp eq i64 %4, 0
  %101 = and i64 %3, 4
  %102 = icmp eq i64 %101, 0
  br i1 %100, label %115, label %103
103:
  br i1 %102, label %114, label %104
104:
  %105 = add i64 %2, 32
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = shl nsw i64 %3, 1
  %109 = add nsw i64 %107, %108
  %110 = inttoptr i64 %109 to ptr
  %111 = load i32, ptr %110, align 4
  %112 = and i32 %111, 1
  %113 = icmp eq i32 %112, 0
  br i1 %113, label %360, label %114
114:
  br label %360
115:
  br i1 %102, label %360, label %116
116:
  %117 = add i64 %2, 32
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = shl nsw i64 %3, 1
  %121 = add nsw i64 %119, %120
  %122 = inttoptr i64 %121 to ptr
  %123 = load i32, ptr %122, align 4
  %124 = and i32 %123, 1
  %125 = icmp eq i32 %124, 0
  br i1 %125, label %126, label %360
126:
  %127 = lshr exact i32 %123, 1
  %128 = zext nneg i32 %127 to i64
  %129 = add i64 %121, 4
  %130 = inttoptr i64 %129 to ptr
  %131 = add i64 %119, 8
  %132 = add i64 %119, 208
  %133 = inttoptr i64 %132 to ptr
  br label %134
134:
  %135 = phi i64 [ 0, %126 ], [ %190, %175 ]
  %136 = icmp eq i64 %135, %128
  br i1 %136, label %360, label %189
137:
  %138 = load i64, ptr %133, align 8
  %139 = lshr i64 %199, 5
  %140 = xor i64 %139, -8
  %141 = add i64 %138, %140
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = add nsw i64 %143, 40
  %145 = add i64 %143, 36
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = zext i32 %147 to i64
  %149 = icmp eq i32 %147, 0
  br i1 %149, label %360, label %150
150:
  %151 = phi i1 [ true, %167 ], [ false, %137 ]
  %152 = phi i64 [ %172, %167 ], [ 0, %137 ]
  %153 = phi i64 [ %180, %167 ], [ 0, %137 ]
  br label %177
154:
  %155 = icmp ugt i32 %184, 47
  br i1 %155, label %156, label %360
156:
  %157 = icmp ult i32 %184, 58
  %158 = icmp eq i32 %184, 95
  %159 = or i1 %157, %158
  br i1 %159, label %160, label %360
160:
  %161 = icmp samesign ult i64 %179, 3
  %162 = shl nsw i64 %179, 3
  %163 = shl nuw nsw i64 %185, %162
  %164 = select i1 %161, i64 %163, i64 0
  %165 = or i64 %164, %178
  %166 = icmp eq i64 %180, %148
  br i1 %166, label %174, label %177
167:
  %168 = icmp samesign ult i64 %179, 3
  %169 = shl nsw i64 %179, 3
  %170 = shl nuw nsw i64 %185, %169
  %171 = select i1 %168, i64 %170, i64 0
  %172 = or i64 %171, %178
  %173 = icmp eq i64 %180, %148
  br i1 %173, label %175, label %150
174:
  br i1 %151, label %175, label %360
175:
  %176 = phi i64 [ %165, %174 ], [ %172, %167 ]
  switch i64 %176, label %134 [
    i64 6243927, label %360
    i64 6243923, label %360
  ]
177:
  %178 = phi i64 [ %165, %160 ], [ %152, %150 ]
  %179 = phi i64 [ %180, %160 ], [ %153, %150 ]
  %180 = add nuw nsw i64 %179, 1
  %181 = shl i64 %179, 2
  %182 = add i64 %144, %181
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = zext i32 %184 to i64
  %186 = or i64 %185, 32
  %187 = add nsw i64 %186, -97
  %188 = icmp ult i64 %187, 26
  br i1 %188, label %167, label %154
189:
  %190 = add nuw nsw i64 %135, 1
  %191 = shl i64 %135, 2
  %192 = load i32, ptr %130, align 4
  %193 = zext i32 %192 to i64
  %194 = shl nuw nsw i64 %193, 1
  %195 = add i64 %131, %191
  %196 = add i64 %195, %194
  %197 = inttoptr i64 %196 to ptr
  %198 = load i32, ptr %197, align 4
  %199 = zext i32 %198 to i64
  %200 = and i64 %199, 255
  %201 = icmp eq i64 %200, 6
  br i1 %201, label %137, label %360
202:
  %203 = phi i64 [ 0, %376 ], [ %391, %417 ]
  %204 = icmp eq i64 %203, %385
  br i1 %204, label %300, label %390
205:
  %206 = icmp eq i64 %203, 0
  br i1 %206, label %394, label %207
207:
  %208 = load i64, ptr %20, align 8
  br label %209
209:
  %210 = phi i64 [ %215, %209 ], [ %208, %207 ]
  %211 = phi i64 [ %216, %209 ], [ %364, %207 ]
  %212 = trunc nuw nsw i64 %211 to i32
  %213 = and i32 %212, 255
  %214 = inttoptr i64 %210 to ptr
  store i32 %213, ptr %214, align 4
  %215 = add nsw i64 %210, 4
  store i64 %215, ptr %20, align 8
  %216 = lshr i64 %211, 8
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %394, label %209
218:
  %219 = add i64 %395, 208
  %220 = inttoptr i64 %219 to ptr
  %221 = load i64, ptr %220, align 8
  %222 = lshr i64 %410, 8
  %223 = xor i64 %222, -1
  %224 = shl nsw i64 %223, 3
  %225 = add i64 %221, %224
  %226 = inttoptr i64 %225 to ptr
  %227 = load i64, ptr %226, align 8
  %228 = add i64 %227, 36
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = freeze i32 %230
  %232 = zext i32 %231 to i64
  %233 = add nsw i64 %227, 40
  %234 = icmp ult i32 %231, 16777217
  br i1 %234, label %238, label %235
235:
  %236 = load i64, ptr %387, align 8
  %237 = or i64 %236, 1
  store i64 %237, ptr %387, align 8
  br label %254
238:
  %239 = icmp eq i32 %231, 0
  br i1 %239, label %254, label %240
240:
  %241 = phi i64 [ %249, %240 ], [ %411, %238 ]
  %242 = phi i64 [ %243, %240 ], [ 0, %238 ]
  %243 = add nuw nsw i64 %242, 1
  %244 = shl i64 %242, 2
  %245 = add i64 %233, %244
  %246 = inttoptr i64 %245 to ptr
  %247 = load i32, ptr %246, align 4
  %248 = inttoptr i64 %241 to ptr
  store i32 %247, ptr %248, align 4
  %249 = add nsw i64 %241, 4
  store i64 %249, ptr %20, align 8
  %250 = icmp eq i64 %243, %232
  br i1 %250, label %254, label %240
251:
  %252 = call fastcc i32 @4(ptr %8, ptr %9, i64 %2, i64 %410, i64 0)
  %253 = icmp eq i32 %252, 0
  br i1 %253, label %254, label %412
254:
  br i1 %100, label %289, label %255
255:
  %256 = and i64 %410, 255
  %257 = icmp eq i64 %256, 6
  %258 = inttoptr i64 %405 to ptr
  %259 = load i32, ptr %258, align 4
  %260 = and i32 %259, 255
  %261 = icmp eq i32 %260, 6
  %262 = xor i1 %257, %261
  br i1 %262, label %263, label %266
263:
  %264 = load i64, ptr %387, align 8
  %265 = or i64 %264, 1
  store i64 %265, ptr %387, align 8
  br label %289
266:
  br i1 %257, label %289, label %267
267:
  %268 = load i64, ptr %20, align 8
  %269 = sub nsw i64 %268, %411
  %270 = ashr i64 %269, 2
  %271 = call fastcc i32 @5(ptr %7, i64 %2, i64 %411, i64 %270, i64 34)
  %272 = icmp eq i32 %271, 0
  br i1 %272, label %273, label %414
273:
  %274 = load i64, ptr %20, align 8
  %275 = sub nsw i64 %274, %268
  %276 = ashr i64 %275, 2
  store i64 %411, ptr %20, align 8
  %277 = icmp slt i64 %276, 1
  br i1 %277, label %289, label %278
278:
  %279 = phi i64 [ %287, %278 ], [ %411, %273 ]
  %280 = phi i64 [ %281, %278 ], [ 0, %273 ]
  %281 = add nuw nsw i64 %280, 1
  %282 = shl i64 %280, 2
  %283 = add i64 %282, %268
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = inttoptr i64 %279 to ptr
  store i32 %285, ptr %286, align 4
  %287 = add nsw i64 %279, 4
  store i64 %287, ptr %20, align 8
  %288 = icmp eq i64 %276, %281
  br i1 %288, label %289, label %278
289:
  %290 = load i64, ptr %20, align 8
  br label %291
291:
  %292 = phi i64 [ %290, %289 ], [ %297, %291 ]
  %293 = phi i64 [ %363, %289 ], [ %298, %291 ]
  %294 = trunc i64 %293 to i32
  %295 = and i32 %294, 255
  %296 = inttoptr i64 %292 to ptr
  store i32 %295, ptr %296, align 4
  %297 = add nsw i64 %292, 4
  store i64 %297, ptr %20, align 8
  %298 = lshr i64 %293, 8
  %299 = icmp eq i64 %298, 0
  br i1 %299, label %415, label %291
300:
  %301 = load i64, ptr %20, align 8
  br label %302
302:
  %303 = phi i64 [ %301, %300 ], [ %308, %302 ]
  %304 = phi i64 [ %361, %300 ], [ %309, %302 ]
  %305 = trunc nuw nsw i64 %304 to i32
  %306 = and i32 %305, 255
  %307 = inttoptr i64 %303 to ptr
  store i32 %306, ptr %307, align 4
  %308 = add nsw i64 %303, 4
  store i64 %308, ptr %20, align 8
  %309 = lshr i64 %304, 8
  %310 = icmp eq i64 %309, 0
  br i1 %310, label %429, label %302
311:
  %312 = phi i32 [ 0, %26 ], [ 1, %427 ], [ 1, %414 ], [ 0, %429 ], [ 0, %347 ], [ 0, %359 ], [ 1, %412 ], [ 1, %358 ], [ 0, %357 ]
  ret i32 %312
313:
  %314 = phi i64 [ %40, %38 ], [ %60, %44 ], [ %42, %41 ]
  %315 = icmp slt i64 %314, 0
  br i1 %315, label %316, label %319
316:
  %317 = inttoptr i64 %21 to ptr
  store i32 45, ptr %317, align 4
  %318 = add nsw i64 %21, 4
  br label %319
319:
  %320 = phi i64 [ %318, %316 ], [ %21, %313 ]
  %321 = tail call i64 @llvm.abs.i64(i64 %314, i1 true)
  %322 = icmp samesign ugt i64 %321, 9
  br i1 %322, label %323, label %328
323:
  %324 = phi i64 [ %325, %323 ], [ 1, %319 ]
  %325 = mul nuw nsw i64 %324, 10
  %326 = mul nuw nsw i64 %324, 100
  %327 = icmp samesign ugt i64 %326, %321
  br i1 %327, label %328, label %323
328:
  %329 = phi i64 [ 1, %319 ], [ %325, %323 ]
  br label %330
330:
  %331 = phi i64 [ %344, %337 ], [ %320, %328 ]
  %332 = phi i64 [ %345, %337 ], [ %329, %328 ]
  %333 = icmp eq i64 %332, 0
  br i1 %333, label %334, label %337
334:
  %335 = inttoptr i64 %331 to ptr
  store i32 48, ptr %335, align 4
  %336 = add nsw i64 %331, 4
  store i64 %336, ptr %20, align 8
  br label %347
337:
  %338 = udiv i64 %321, %332
  %339 = freeze i64 %338
  %340 = urem i64 %339, 10
  %341 = trunc nuw nsw i64 %340 to i32
  %342 = or disjoint i32 %341, 48
  %343 = inttoptr i64 %331 to ptr
  store i32 %342, ptr %343, align 4
  %344 = add nsw i64 %331, 4
  store i64 %344, ptr %20, align 8
  %345 = udiv i64 %332, 10
  %346 = icmp samesign ult i64 %332, 10
  br i1 %346, label %347, label %330
347:
  store ptr null, ptr %0, align 8
  br label %311
348:
  %349 = phi i64 [ %354, %348 ], [ %21, %67 ]
  %350 = phi i64 [ %355, %348 ], [ %73, %67 ]
  %351 = trunc i64 %350 to i32
  %352 = and i32 %351, 255
  %353 = inttoptr i64 %349 to ptr
  store i32 %352, ptr %353, align 4
  %354 = add nsw i64 %349, 4
  store i64 %354, ptr %20, align 8
  %355 = lshr i64 %350, 8
  %356 = icmp eq i64 %355, 0
  br i1 %356, label %357, label %348
357:
  store ptr null, ptr %0, align 8
  br label %311
358:
  store ptr null, ptr %1, align 8
  br label %311
359:
  store ptr null, ptr %0, align 8
  br label %311
360:
  %361 = phi i64 [ 15934, %116 ], [ 125, %115 ], [ 125, %104 ], [ 41, %156 ], [ 93, %114 ], [ 41, %154 ], [ 41, %175 ], [ 41, %174 ], [ 93, %134 ], [ 41, %175 ], [ 41, %189 ], [ 41, %137 ]
  %362 = phi i1 [ true, %116 ], [ true, %115 ], [ false, %104 ], [ false, %156 ], [ true, %114 ], [ false, %154 ], [ false, %137 ], [ false, %134 ], [ false, %189 ], [ false, %174 ], [ false, %175 ], [ false, %175 ]
  %363 = phi i64 [ 0, %116 ], [ 0, %115 ], [ 58, %104 ], [ 540949024, %156 ], [ 0, %114 ], [ 540949024, %154 ], [ 540949024, %175 ], [ 540949024, %174 ], [ 138482121760, %134 ], [ 540949024, %175 ], [ 540949024, %189 ], [ 540949024, %137 ]
  %364 = phi i64 [ 8236, %116 ], [ 8236, %115 ], [ 44, %104 ], [ 541081632, %156 ], [ 44, %114 ], [ 541081632, %154 ], [ 541081632, %175 ], [ 541081632, %174 ], [ 8236, %134 ], [ 541081632, %175 ], [ 541081632, %189 ], [ 541081632, %137 ]
  %365 = phi i1 [ false, %116 ], [ false, %115 ], [ false, %104 ], [ false, %156 ], [ true, %114 ], [ false, %154 ], [ %136, %137 ], [ %136, %134 ], [ %136, %189 ], [ %136, %174 ], [ %136, %175 ], [ %136, %175 ]
  %366 = phi i64 [ 15420, %116 ], [ 123, %115 ], [ 123, %104 ], [ 40, %156 ], [ 91, %114 ], [ 40, %154 ], [ 40, %175 ], [ 40, %174 ], [ 91, %134 ], [ 40, %175 ], [ 40, %189 ], [ 40, %137 ]
  br label %367
367:
  %368 = phi i64 [ %21, %360 ], [ %373, %367 ]
  %369 = phi i64 [ %366, %360 ], [ %374, %367 ]
  %370 = trunc nuw nsw i64 %369 to i32
  %371 = and i32 %370, 255
  %372 = inttoptr i64 %368 to ptr
  store i32 %371, ptr %372, align 4
  %373 = add nsw i64 %368, 4
  store i64 %373, ptr %20, align 8
  %374 = lshr i64 %369, 8
  %375 = icmp eq i64 %374, 0
  br i1 %375, label %376, label %367
376:
  %377 = add i64 %2, 32
  %378 = inttoptr i64 %377 to ptr
  %379 = shl nsw i64 %3, 1
  %380 = load i64, ptr %378, align 8
  %381 = add nsw i64 %380, %379
  %382 = inttoptr i64 %381 to ptr
  %383 = load i32, ptr %382, align 4
  %384 = lshr i32 %383, 1
  %385 = zext nneg i32 %384 to i64
  %386 = add i64 %2, 40
  %387 = inttoptr i64 %386 to ptr
  %388 = or disjoint i64 %379, 4
  %389 = add i64 %379, 8
  br label %202
390:
  %391 = add nuw nsw i64 %203, 1
  %392 = load i64, ptr %387, align 8
  %393 = icmp eq i64 %392, 0
  br i1 %393, label %205, label %300
394:
  %395 = load i64, ptr %378, align 8
  br i1 %362, label %396, label %398
396:
  %397 = shl i64 %203, 2
  br label %417
398:
  %399 = add i64 %388, %395
  %400 = inttoptr i64 %399 to ptr
  %401 = load i32, ptr %400, align 4
  %402 = zext i32 %401 to i64
  %403 = shl nuw nsw i64 %402, 1
  %404 = add i64 %395, 8
  %405 = add i64 %404, %403
  %406 = shl i64 %203, 2
  %407 = add i64 %405, %406
  %408 = inttoptr i64 %407 to ptr
  %409 = load i32, ptr %408, align 4
  %410 = zext i32 %409 to i64
  %411 = load i64, ptr %20, align 8
  br i1 %365, label %218, label %251
412:
  %413 = load ptr, ptr %9, align 8
  store ptr %413, ptr %1, align 8
  br label %311
414:
  store ptr null, ptr %1, align 8
  br label %311
415:
  %416 = load i64, ptr %378, align 8
  br label %417
417:
  %418 = phi i64 [ %397, %396 ], [ %406, %415 ]
  %419 = phi i64 [ %395, %396 ], [ %416, %415 ]
  %420 = add i64 %389, %418
  %421 = add i64 %420, %419
  %422 = inttoptr i64 %421 to ptr
  %423 = load i32, ptr %422, align 4
  %424 = zext i32 %423 to i64
  %425 = call fastcc i32 @4(ptr %10, ptr %11, i64 %2, i64 %424, i64 %4)
  %426 = icmp eq i32 %425, 0
  br i1 %426, label %202, label %427
427:
  %428 = load ptr, ptr %11, align 8
  store ptr %428, ptr %1, align 8
  br label %311
429:
  store ptr null, ptr %0, align 8
  br label %311
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define internal fastcc i32 @5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = freeze i64 %3
  %7 = icmp eq i64 %4, 0
  br i1 %7, label %50, label %8
8:
  %9 = add i64 %1, 48
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = trunc nuw nsw i64 %4 to i32
  %13 = inttoptr i64 %11 to ptr
  store i32 %12, ptr %13, align 4
  %14 = add nsw i64 %11, 4
  store i64 %14, ptr %10, align 8
  br label %50
15:
  %16 = add i64 %1, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %42
20:
  %21 = icmp slt i64 %6, 1
  br i1 %21, label %42, label %22
22:
  %23 = add i64 %1, 48
  %24 = inttoptr i64 %23 to ptr
  br label %54
25:
  %26 = load i64, ptr %24, align 8
  %27 = inttoptr i64 %26 to ptr
  store i32 92, ptr %27, align 4
  %28 = add nsw i64 %26, 4
  store i64 %28, ptr %24, align 8
  %29 = getelementptr inbounds nuw i64, ptr @1, i64 %66
  %30 = load i64, ptr %29, align 8
  br label %31
31:
  %32 = phi i64 [ %64, %70 ], [ %30, %25 ]
  %33 = icmp sgt i64 %65, 1
  br i1 %33, label %63, label %34
34:
  %35 = trunc nuw i64 %32 to i32
  br label %36
36:
  %37 = phi i32 [ %60, %54 ], [ %35, %34 ]
  %38 = load i64, ptr %24, align 8
  %39 = inttoptr i64 %38 to ptr
  store i32 %37, ptr %39, align 4
  %40 = add nsw i64 %38, 4
  store i64 %40, ptr %24, align 8
  %41 = icmp eq i64 %56, %6
  br i1 %41, label %42, label %54
42:
  br i1 %7, label %74, label %43
43:
  %44 = add i64 %1, 48
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = trunc nuw nsw i64 %4 to i32
  %48 = inttoptr i64 %46 to ptr
  store i32 %47, ptr %48, align 4
  %49 = add nsw i64 %46, 4
  store i64 %49, ptr %45, align 8
  br label %74
50:
  %51 = icmp slt i64 %6, 16777217
  br i1 %51, label %20, label %15
52:
  %53 = phi i32 [ 0, %74 ], [ 1, %63 ]
  ret i32 %53
54:
  %55 = phi i64 [ 0, %22 ], [ %56, %36 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = shl i64 %55, 2
  %58 = add i64 %57, %2
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  br i1 %7, label %36, label %61
61:
  %62 = zext i32 %60 to i64
  br label %63
63:
  %64 = phi i64 [ %32, %31 ], [ %62, %61 ]
  %65 = phi i64 [ %67, %31 ], [ 6, %61 ]
  %66 = phi i64 [ %68, %31 ], [ 0, %61 ]
  %67 = add nsw i64 %65, -1
  %68 = add nuw nsw i64 %66, 1
  %69 = icmp samesign ult i64 %66, 6
  br i1 %69, label %70, label %52
70:
  %71 = getelementptr inbounds nuw i64, ptr @2, i64 %66
  %72 = load i64, ptr %71, align 8
  %73 = icmp eq i64 %64, %72
  br i1 %73, label %25, label %31
74:
  store ptr null, ptr %0, align 8
  br label %52
}
define i64 @to_string(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = call fastcc i32 @4(ptr %4, ptr %5, i64 %0, i64 %1, i64 0)
  %10 = icmp eq i32 %9, 0
  br i1 %10, label %11, label %41
11:
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %14, 192
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = icmp eq i64 %17, 0
  br i1 %18, label %19, label %20
19:
  store i64 1, ptr %16, align 8
  br label %20
20:
  %21 = load i64, ptr %7, align 8
  store i64 %8, ptr %7, align 8
  %22 = add i64 %0, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %41
26:
  %27 = sub nsw i64 %21, %8
  %28 = ashr i64 %27, 2
  %29 = load i64, ptr %13, align 8
  %30 = add i64 %29, 208
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @3(ptr %3, i64 %32, i64 %8, i64 %28)
  %33 = load i64, ptr %3, align 8
  %34 = icmp sgt i64 %33, -1
  br i1 %34, label %35, label %38
35:
  %36 = shl i64 %33, 8
  %37 = or disjoint i64 %36, 6
  br label %41
38:
  %39 = load i64, ptr %23, align 8
  %40 = or i64 %39, 1
  store i64 %40, ptr %23, align 8
  br label %41
41:
  %42 = phi i64 [ undef, %2 ], [ 0, %20 ], [ %37, %35 ], [ 0, %38 ]
  ret i64 %42
}
define i64 @push_code_points(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 48
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = and i64 %1, 255
  %7 = icmp eq i64 %6, 6
  br i1 %7, label %8, label %29
8:
  %9 = add i64 %0, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %11, 208
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = ashr i64 %1, 8
  %16 = xor i64 %15, -1
  %17 = shl nsw i64 %16, 3
  %18 = add i64 %14, %17
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add nsw i64 %20, 40
  %22 = add i64 %20, 36
  %23 = inttoptr i64 %22 to ptr
  %24 = load i32, ptr %23, align 4
  %25 = zext nneg i32 %24 to i64
  %26 = icmp ult i32 %24, 16777217
  br i1 %26, label %27, label %29
27:
  %28 = icmp eq i32 %24, 0
  br i1 %28, label %47, label %34
29:
  %30 = add i64 %0, 40
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = or i64 %32, 1
  store i64 %33, ptr %31, align 8
  br label %47
34:
  %35 = phi i64 [ %45, %34 ], [ %5, %27 ]
  %36 = phi i64 [ %37, %34 ], [ 0, %27 ]
  %37 = add nuw nsw i64 %36, 1
  %38 = shl i64 %36, 2
  %39 = add i64 %21, %38
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = shl i32 %41, 1
  %43 = or disjoint i32 %42, 1
  %44 = inttoptr i64 %35 to ptr
  store i32 %43, ptr %44, align 4
  %45 = add nsw i64 %35, 4
  store i64 %45, ptr %4, align 8
  %46 = icmp eq i64 %37, %25
  br i1 %46, label %47, label %34
47:
  ret i64 %5
}
define i64 @join_code_points(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = add i64 %0, 48
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = icmp eq i64 %9, 0
  %11 = add i64 %0, 32
  %12 = inttoptr i64 %11 to ptr
  br i1 %10, label %13, label %24
13:
  %14 = load i64, ptr %12, align 8
  %15 = shl nsw i64 %1, 1
  %16 = add nsw i64 %14, %15
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = lshr i32 %18, 1
  %20 = zext nneg i32 %19 to i64
  %21 = icmp eq i32 %19, 0
  br i1 %21, label %24, label %22
22:
  %23 = add i64 %15, 8
  br label %52
24:
  %25 = phi i64 [ %6, %13 ], [ %6, %2 ], [ %64, %52 ]
  %26 = load i64, ptr %12, align 8
  %27 = add i64 %26, 192
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %33
31:
  store i64 1, ptr %28, align 8
  %32 = load i64, ptr %5, align 8
  br label %33
33:
  %34 = phi i64 [ %32, %31 ], [ %25, %24 ]
  store i64 %6, ptr %5, align 8
  %35 = load i64, ptr %8, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %37, label %66
37:
  %38 = sub nsw i64 %34, %6
  %39 = ashr i64 %38, 2
  %40 = load i64, ptr %12, align 8
  %41 = add i64 %40, 208
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @3(ptr %3, i64 %43, i64 %6, i64 %39)
  %44 = load i64, ptr %3, align 8
  %45 = icmp sgt i64 %44, -1
  br i1 %45, label %46, label %49
46:
  %47 = shl i64 %44, 8
  %48 = or disjoint i64 %47, 6
  br label %66
49:
  %50 = load i64, ptr %8, align 8
  %51 = or i64 %50, 1
  store i64 %51, ptr %8, align 8
  br label %66
52:
  %53 = phi i64 [ %6, %22 ], [ %64, %52 ]
  %54 = phi i64 [ 0, %22 ], [ %55, %52 ]
  %55 = add nuw nsw i64 %54, 1
  %56 = shl i64 %54, 2
  %57 = load i64, ptr %12, align 8
  %58 = add i64 %23, %56
  %59 = add i64 %58, %57
  %60 = inttoptr i64 %59 to ptr
  %61 = load i32, ptr %60, align 4
  %62 = lshr i32 %61, 1
  %63 = inttoptr i64 %53 to ptr
  store i32 %62, ptr %63, align 4
  %64 = add nsw i64 %53, 4
  store i64 %64, ptr %5, align 8
  %65 = icmp eq i64 %55, %20
  br i1 %65, label %24, label %52
66:
  %67 = phi i64 [ 0, %33 ], [ %48, %46 ], [ 0, %49 ]
  ret i64 %67
}
define i64 @to_json(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = call fastcc i32 @4(ptr %4, ptr %5, i64 %0, i64 %1, i64 1)
  %10 = icmp eq i32 %9, 0
  br i1 %10, label %46, label %62
11:
  %12 = load i64, ptr %53, align 8
  %13 = or i64 %12, 1
  store i64 %13, ptr %53, align 8
  br label %14
14:
  %15 = icmp eq i64 %56, %49
  br i1 %15, label %16, label %54
16:
  %17 = add i64 %0, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %19, 192
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 0
  br i1 %23, label %24, label %25
24:
  store i64 1, ptr %21, align 8
  br label %25
25:
  %26 = load i64, ptr %7, align 8
  store i64 %8, ptr %7, align 8
  %27 = add i64 %0, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %62
31:
  %32 = sub nsw i64 %26, %8
  %33 = ashr i64 %32, 2
  %34 = load i64, ptr %18, align 8
  %35 = add i64 %34, 208
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @3(ptr %3, i64 %37, i64 %8, i64 %33)
  %38 = load i64, ptr %3, align 8
  %39 = icmp sgt i64 %38, -1
  br i1 %39, label %40, label %43
40:
  %41 = shl i64 %38, 8
  %42 = or disjoint i64 %41, 6
  br label %62
43:
  %44 = load i64, ptr %28, align 8
  %45 = or i64 %44, 1
  store i64 %45, ptr %28, align 8
  br label %62
46:
  %47 = load i64, ptr %7, align 8
  %48 = sub nsw i64 %47, %8
  %49 = ashr i64 %48, 2
  %50 = icmp slt i64 %49, 1
  br i1 %50, label %16, label %51
51:
  %52 = add i64 %0, 40
  %53 = inttoptr i64 %52 to ptr
  br label %54
54:
  %55 = phi i64 [ 0, %51 ], [ %56, %14 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = shl i64 %55, 2
  %58 = add i64 %57, %8
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  %61 = icmp ult i32 %60, 32
  br i1 %61, label %11, label %14
62:
  %63 = phi i64 [ undef, %2 ], [ 0, %25 ], [ %42, %40 ], [ 0, %43 ]
  ret i64 %63
}
define i64 @write_lines(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  store i64 0, ptr %7, align 8
  %8 = add i64 %0, 112
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %0, 48
  %12 = inttoptr i64 %11 to ptr
  store i64 %10, ptr %12, align 8
  %13 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %14 = ptrtoint ptr %13 to i64
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add i64 %17, 168
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = sub nsw i64 %14, %20
  %22 = add i64 %0, 128
  %23 = inttoptr i64 %22 to ptr
  store i64 %21, ptr %23, align 8
  %24 = load i64, ptr %12, align 8
  %25 = icmp slt i64 %2, 1
  br i1 %25, label %26, label %32
26:
  %27 = phi i64 [ %24, %3 ], [ %45, %41 ]
  store i64 %24, ptr %12, align 8
  %28 = load i64, ptr %7, align 8
  %29 = icmp eq i64 %28, 0
  %30 = sub nsw i64 %27, %24
  %31 = select i1 %29, i64 %30, i64 0
  br label %47
32:
  %33 = phi i64 [ %42, %41 ], [ 0, %3 ]
  %34 = shl i64 %33, 2
  %35 = add i64 %34, %1
  %36 = inttoptr i64 %35 to ptr
  %37 = load i32, ptr %36, align 4
  %38 = zext i32 %37 to i64
  %39 = call fastcc i32 @4(ptr %4, ptr %5, i64 %0, i64 %38, i64 0)
  %40 = icmp eq i32 %39, 0
  br i1 %40, label %41, label %47
41:
  %42 = add nuw nsw i64 %33, 1
  %43 = load i64, ptr %12, align 8
  %44 = inttoptr i64 %43 to ptr
  store i32 10, ptr %44, align 4
  %45 = add nsw i64 %43, 4
  store i64 %45, ptr %12, align 8
  %46 = icmp eq i64 %2, %42
  br i1 %46, label %26, label %32
47:
  %48 = phi i64 [ %31, %26 ], [ undef, %32 ]
  ret i64 %48
}
define i64 @print_line(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = alloca ptr, align 8
  %7 = alloca ptr, align 8
  %8 = add i64 %0, 48
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = call fastcc i32 @4(ptr %4, ptr %5, i64 %0, i64 %1, i64 0)
  %12 = icmp eq i32 %11, 0
  br i1 %12, label %39, label %46
13:
  %14 = phi i64 [ %19, %13 ], [ %42, %41 ]
  %15 = phi i64 [ %20, %13 ], [ 8224, %41 ]
  %16 = trunc nuw nsw i64 %15 to i32
  %17 = and i32 %16, 255
  %18 = inttoptr i64 %14 to ptr
  store i32 %17, ptr %18, align 4
  %19 = add nsw i64 %14, 4
  store i64 %19, ptr %9, align 8
  %20 = lshr i64 %15, 8
  %21 = icmp eq i64 %20, 0
  br i1 %21, label %43, label %13
22:
  %23 = add i64 %0, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %37
27:
  %28 = add i64 %0, 32
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = add i64 %30, 216
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = load i64, ptr %9, align 8
  %35 = inttoptr i64 %33 to ptr
  %36 = tail call i64 %35(i64 %10, i64 %34)
  br label %37
37:
  store i64 %10, ptr %9, align 8
  %38 = select i1 %40, i64 258, i64 %2
  br label %46
39:
  %40 = icmp eq i64 %2, 0
  br i1 %40, label %22, label %41
41:
  %42 = load i64, ptr %9, align 8
  br label %13
43:
  %44 = call fastcc i32 @4(ptr %6, ptr %7, i64 %0, i64 %2, i64 0)
  %45 = icmp eq i32 %44, 0
  br i1 %45, label %22, label %46
46:
  %47 = phi i64 [ %38, %37 ], [ undef, %3 ], [ undef, %43 ]
  ret i64 %47
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.abs.i64(i64, i1 immarg)
declare i64 @llvm.umin.i64(i64, i64)
